import { Alert, Radio, Stack, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { OTHER_PERSON_FINDINGS } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAction } from '../../api/use-action.js';
import { isUnderWay } from './case-state.js';
import { Fold } from './fold.js';
import { useMe } from '../../api/queries.js';

function OtherPersonForm(props: { readonly claimId: string; readonly otherClaimId: string }): React.JSX.Element {
  const { t } = useTranslation();
  const { claimId, otherClaimId } = props;
  const [chosen, setChosen] = useState('');
  const finding = OTHER_PERSON_FINDINGS.find((each) => each === chosen);
  const record = useAction('otherPerson', { refetch: ['case'] });
  return (
    <Fold label={t('alive.other')}>
      <Radio.Group label={t('alive.who')} description={t('alive.whoText')} value={chosen} onChange={setChosen}>
        <Stack gap="xs" mt="xs">
          {OTHER_PERSON_FINDINGS.map((each) => (
            <Radio key={each} value={each} label={t(`alive.findings.${each}`)} />
          ))}
        </Stack>
      </Radio.Group>
      <ErrorNotice error={record.error} />
      <ConfirmByHold
        label={t('alive.submit')}
        disabled={finding === undefined}
        loading={record.isPending}
        onConfirm={() => finding && record.mutate({ params: { claimId }, body: { otherClaimId, finding } })}
      />
    </Fold>
  );
}

/** A recovery and an inheritance claim on one name. One says that the person is alive, and the other that she is dead. */
export function Contradictions({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const mayDecide = useMe().data?.role !== 'viewer' && isUnderWay(caseView);
  const { contradictions, kind } = caseView;
  if (contradictions.length === 0 || (kind === 'recovery' && !isUnderWay(caseView))) return null;
  return (
    <Alert color="red" icon={<Icon name="info" />} title={t(`alive.title.${kind}`)}>
      <Stack gap="xs">
        <Text>{t(`alive.text.${kind}`)}</Text>
        {contradictions.map(({ claimId, openedAt, metAt, finding }) => (
          <div key={claimId}>
            <Link to={`/cases/${claimId}`}>
              {t(metAt === null ? 'alive.claimed' : 'alive.met', { time: format.time(metAt ?? openedAt) })}
            </Link>
            {finding === null ? null : <Text>{t('alive.recorded', { finding: t(`alive.findings.${finding}`) })}</Text>}
            {finding === null && mayDecide ? (
              <OtherPersonForm claimId={caseView.claimId} otherClaimId={claimId} />
            ) : null}
          </div>
        ))}
      </Stack>
    </Alert>
  );
}
