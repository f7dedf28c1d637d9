import { Text } from '@mantine/core';
import { reasonOf, type VoteReason } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';

export function VoteReasonText({ reason }: { readonly reason: VoteReason }): React.JSX.Element {
  const { t } = useTranslation();
  const why = reasonOf({ reason });
  if (why === 'met-alive') return <Text>{t('alive.rejected')}</Text>;
  if (why === 'given-up') return <Text>{t('reasons.given-up')}</Text>;
  return (
    <Text>
      {t(`reasons.${reason.kind}`)}
      {reason.text === null ? '' : `: ${reason.text}`}
    </Text>
  );
}
