import { Text } from '@mantine/core';
import type { GuardianDecision } from '@wardkeep/client/internal';
import { useTranslation } from 'react-i18next';
import { reasonOf } from '@wardkeep/protocol/internal';

/** A guardian's reason for rejecting a claim. */
export function Reason({ reason }: Pick<GuardianDecision, 'reason'>): React.JSX.Element | null {
  const { t } = useTranslation();
  if (reason === null) return null;
  const { kind, text } = reason;
  const typed = reasonOf({ reason });
  const why = t(`votes.rejectedAs.${kind}`);
  const said = text === null ? why : t('votes.inWords', { reason: why, text });
  return (
    <Text size="sm" w="100%">
      {typed === 'met-alive' ? t('votes.metAlive') : typed === 'given-up' ? t('votes.givenUp') : said}
    </Text>
  );
}
