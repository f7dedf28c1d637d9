import { Alert, Text } from '@mantine/core';
import type { Outlook } from '@wardkeep/operator';
import { Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Whether an owner can recover today. `isFine` says that Health has found nothing else to report. */
export function RecoveryAnswer(props: { readonly outlook: Outlook; readonly isFine: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { guardians, needed, recovery, shortfalls } = props.outlook;
  const { isPossible, isFrozen, notBefore, coversAllBackups } = recovery;
  const ready = guardians.filter(({ state }) => state === 'ready').length;
  const count = t('outlook.ready', { ready, all: guardians.length, needed });
  if (!isPossible) {
    return (
      <Alert
        color="red"
        role="status"
        icon={<Icon name="warning" />}
        title={t(isFrozen ? 'outlook.frozen' : 'outlook.no')}
      >
        {isFrozen ? t('outlook.frozenText') : count}
      </Alert>
    );
  }
  const today = t(coversAllBackups ? 'outlook.yes' : 'outlook.some');
  const answer = notBefore === null ? today : t('outlook.later', { time: format.time(notBefore) });
  const isGreen = props.isFine && coversAllBackups && shortfalls.length === 0;
  return (
    <Alert
      color={isGreen ? 'ward' : coversAllBackups ? 'gray' : 'yellow'}
      role="status"
      icon={<Icon name={isGreen ? 'check' : 'info'} />}
      title={isGreen ? t('conditions.none') : answer}
    >
      <Text size="sm">
        {isGreen ? `${answer}. ` : ''}
        {notBefore === null ? '' : `${t('outlook.laterText')} `}
        {coversAllBackups ? '' : `${t('outlook.someText')} `}
        {count}
      </Text>
    </Alert>
  );
}
