import { Text } from '@mantine/core';
import { type CaseView, LIMITS } from '@wardkeep/protocol/internal';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useSecondMeeting } from './second-meeting.js';
import { Signature, Steps, useSigning } from './steps.js';

/** Confirms that a will belongs to a recovery's claimant. */
export function WillMatchFlow({
  one,
  backupId,
}: {
  readonly one: CaseView;
  readonly backupId: string;
}): React.JSX.Element {
  const { t } = useTranslation();
  const time = useFormat().duration(LIMITS.matchedWillSeconds * 1000);
  const signing = useSigning('matchWill', one, t('wills.done'));
  const effect = <Text>{t('wills.matchText', { time })}</Text>;
  const { steps, body } = useSecondMeeting(one, [backupId], { title: t('wills.match'), content: effect });
  const content = (
    <>
      {effect}
      <Signature signing={signing} label={t('wills.submit')} body={{ backupId, ...body }} />
    </>
  );
  return <Steps one={one} steps={[...steps, { title: t('steps.sign'), content }]} />;
}
