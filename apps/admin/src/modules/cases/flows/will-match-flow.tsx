import { Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { LIMITS } from '@wardkeep/protocol/internal';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { OtherNameWarnings } from '../overrides/key-questions.js';
import { useSecondMeeting } from './second-meeting.js';
import { Signature, Steps, useSigning } from './steps.js';

/** Confirms that a will belongs to a recovery's claimant. */
export function WillMatchFlow({
  caseView,
  backupId,
}: {
  readonly caseView: CaseView;
  readonly backupId: string;
}): React.JSX.Element {
  const { t } = useTranslation();
  const time = useFormat().duration(LIMITS.matchedWillSeconds * 1000);
  const signing = useSigning('matchWill', caseView, t('wills.done'));
  const effect = (
    <>
      <OtherNameWarnings caseView={caseView} backupIds={[backupId]} />
      <Text>{t('wills.matchText', { time })}</Text>
    </>
  );
  const { steps, body } = useSecondMeeting(caseView, [backupId], { title: t('wills.match'), content: effect });
  const content = (
    <>
      {effect}
      <Signature signing={signing} label={t('wills.submit')} body={{ backupId, ...body }} />
    </>
  );
  return <Steps caseView={caseView} steps={[...steps, { title: t('steps.sign'), content }]} />;
}
