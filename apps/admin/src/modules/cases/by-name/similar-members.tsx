import { Alert, List, Stack } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { Icon, readableIdentity } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Spares a claimant the meetings and the wait for a claim that would end with "no backup". */
export function SimilarMembers({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { similarMembers, kind } = caseView;
  if (similarMembers === undefined) return null;
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={t('byName.similar.title')}>
      <Stack gap="xs">
        <strong>{t('byName.similar.silent')}</strong>
        <List size="sm">
          {similarMembers.map(({ memberId, identity }) => (
            <List.Item key={memberId}>
              <bdi translate="no">{readableIdentity({ identity })}</bdi>
            </List.Item>
          ))}
        </List>
        <span>{t(`byName.similar.next.${kind}`)}</span>
      </Stack>
    </Alert>
  );
}
