import { Text } from '@mantine/core';
import { MET_ALIVE, type VoteReason, CLAIM_GIVEN_UP } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';

export function VoteReasonText({ reason }: { readonly reason: VoteReason }): React.JSX.Element {
  const { t } = useTranslation();
  if (reason.text === MET_ALIVE.text) return <Text>{t('alive.rejected')}</Text>;
  if (reason.text === CLAIM_GIVEN_UP.text) return <Text>{t('reasons.given-up')}</Text>;
  return (
    <Text>
      {t(`reasons.${reason.kind}`)}
      {reason.text === null ? '' : `: ${reason.text}`}
    </Text>
  );
}
