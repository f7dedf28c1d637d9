import { SimpleGrid, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { parseClaimContact } from '@wardkeep/protocol/internal';
import { ErrorNotice, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useCase } from '../../../api/queries.js';
import { Facts } from '../../../shell/facts.js';
import { StatusBadges } from '../status-badge.js';
import { readableName } from '../readable-name.js';

/** Shows the same facts for each claim, for side-by-side comparison. */
function Claim(props: { readonly caseView: CaseView; readonly isShown: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { caseView, isShown } = props;
  const claimant = caseView.heirs?.claimant;
  const name = readableName(claimant) ?? t('case.nameUnreadable');
  const facts = [
    [t('case.contact'), parseClaimContact(claimant?.contact ?? '').text || t('case.contactNone')],
    [t('case.opened'), format.time(caseView.openedAt)],
    [t('case.approvals'), t('case.of', { count: caseView.approvals, needed: caseView.approvalsNeeded })],
    [t('heirs.joinedCount'), String(caseView.heirs?.joins.length ?? 0)],
  ] as const;
  return (
    <div className="admin-row">
      <Text fw={650}>{isShown ? name : <Link to={`/cases/${caseView.claimId}`}>{name}</Link>}</Text>
      <Text size="sm" c="dimmed" mb="xs">
        {t(isShown ? 'heirs.thisClaim' : 'heirs.otherClaim')}
      </Text>
      <StatusBadges summary={caseView} />
      <Facts facts={facts} />
    </div>
  );
}

function Rival({ claimId }: { readonly claimId: string }): React.JSX.Element {
  const { data, error } = useCase(claimId);
  return data === undefined ? <ErrorNotice error={error} /> : <Claim caseView={data} isShown={false} />;
}

/** Competing claims on the same estate. */
export function RivalClaims({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const rivals = caseView.heirs?.rivals ?? [];
  if (rivals.length === 0) return null;
  return (
    <SectionCard title={t('heirs.rivals')} text={t('heirs.rivalsText')}>
      <SimpleGrid type="container" cols={{ base: 1, '36rem': 2 }}>
        <Claim caseView={caseView} isShown />
        {rivals.map(({ claimId }) => (
          <Rival key={claimId} claimId={claimId} />
        ))}
      </SimpleGrid>
    </SectionCard>
  );
}
