import type { Dispute } from '@wardkeep/client/internal';
import type { ClaimKind } from '@wardkeep/protocol/internal';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Words what the claimant of a disputed claim or item must do, or until when she waits. */
export function useDisputeStep(kind: ClaimKind): (dispute: Dispute | undefined) => string {
  const { t } = useTranslation('later');
  const format = useFormat();
  return (dispute) => {
    const endsAt = dispute?.endsAt ?? null;
    return endsAt === null ? t(`claim.dispute.${kind}`) : t('claim.dispute.endsAt', { when: format.time(endsAt) });
  };
}
