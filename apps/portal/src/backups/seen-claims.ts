import type { CheckUpResult } from '@wardkeep/client/internal';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { isClosedStatus, verificationWords } from '@wardkeep/protocol/internal';

/** A claim on one of the owner's backups that may still be released. */
export interface LiveClaim {
  readonly claimId: string;
  readonly backupId: string;
  readonly kind: CheckUpResult['claims'][number]['kind'];
  readonly words: readonly string[];
  readonly openedAt: number;
  readonly approvals: number;
  /** Milliseconds since 1970; null while approvals are missing. */
  readonly releasableAt: number | null;
  /** Whether this device opened the claim. */
  readonly isOwn: boolean;
}

type Size = Pick<FederationView['size'], 'recoverThreshold'>;

/** `status` is that of the claim, or of this backup within the claim. */
const isOver = (status: string): boolean => isClosedStatus(status) || status === 'released';

/**
 * Claims that need the owner's attention, other devices' first. Omits claims that this device has recovered, although
 * surplus guardians may still report them as open, and inheritances already released, which the backup itself reports.
 *
 * @param opened - claims opened on this device
 */
export function liveClaims(
  claims: CheckUpResult['claims'],
  opened: DeviceOverview['claims'],
  { recoverThreshold }: Size,
): readonly LiveClaim[] {
  const own = new Set<string>(opened.map(({ claimId }) => claimId));
  const recovered = new Set<string>(opened.filter(isRecovered).map(({ claimId }) => claimId));
  return claims
    .flatMap(({ claimId, backupId, kind, reports }): LiveClaim[] => {
      const all = [...reports.values()];
      const isHanded = all.filter(({ status }) => status === 'released').length >= recoverThreshold;
      if (recovered.has(claimId) || (kind === 'inheritance' && isHanded)) return [];
      const live = all.filter(({ status }) => !isOver(status));
      // A guardian that reports fewer approvals may just be behind.
      const [most] = live.sort((a, b) => b.approvals - a.approvals);
      if (most === undefined) return [];
      const { openedAt, approvals, releasableAt } = most;
      const words = verificationWords(claimId);
      return [{ claimId, backupId, kind, words, openedAt, approvals, releasableAt, isOwn: own.has(claimId) }];
    })
    .sort((a, b) => Number(a.isOwn) - Number(b.isOwn) || b.openedAt - a.openedAt);
}

const isRecovered = ({ guesses }: DeviceOverview['claims'][number]): boolean =>
  guesses.some(({ status }) => status === 'right');
