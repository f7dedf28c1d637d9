import { Text } from '@mantine/core';
import type { VoteReason } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';

export function VoteReasonText({ reason }: { readonly reason: VoteReason }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Text>
      {t(`reasons.${reason.kind}`)}
      {reason.text === null ? '' : `: ${reason.text}`}
    </Text>
  );
}
