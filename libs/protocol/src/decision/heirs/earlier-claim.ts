/** Continuations: an heir who has lost a device claims again, and keeps the time already waited (promise 2). */
import type { BackupState } from '../status/backup-state.js';
import type { EarlierClaim } from '../status/heirs-progress.js';
import { firstWarning } from './waiting.js';

/** Facts about the earlier claim of an heir who lost a device, and keeps its waiting time. */
interface EarlierFacts extends Pick<EarlierClaim, 'isSamePerson' | 'isOwnerTold' | 'toldAt' | 'holds'> {
  /** Whether rejections closed it. */
  readonly isRejected: boolean;
  /** The deadline for its certificate, in milliseconds since 1970. */
  readonly decidedBy: number;
}

/**
 * Extracts what a continuing claim inherits from an earlier one, or null if that was vetoed, rejected or never
 * certified (promises 2 and 3). A withdrawal is ignored, because anyone who finds the lost device could sign one.
 *
 * @param state - the backup's state under the earlier claim
 */
export function earlierClaim(
  { status, certificate, heirs, pause }: BackupState,
  { isRejected, decidedBy, ...about }: EarlierFacts,
): EarlierClaim | null {
  if (isRejected || status === 'vetoed' || certificate === null || heirs === undefined) return null;
  const { certifiedAt, since, expiresAt, heir } = heirs;
  if (certifiedAt === null || certifiedAt > decidedBy || since === null || expiresAt === null) return null;
  const holds = [...about.holds, ...(heirs.earlier?.holds ?? [])];
  return {
    ...firstWarning(about, heirs.earlier),
    isSamePerson: about.isSamePerson,
    holds,
    since,
    expiresAt,
    heir,
    ...(pause && { pause }),
  };
}

/**
 * Whether a newly certified claim continues an earlier one: it must have the same heir, and be certified before the
 * earlier one expires (promise 2).
 *
 * @param heir - the executor that guardians identified the new claimant as
 * @param certifiedAt - milliseconds since 1970
 */
export function isContinued(earlier: EarlierClaim, heir: string | null, certifiedAt: number): boolean {
  const isSame = heir === null ? earlier.heir === null && earlier.isSamePerson : earlier.heir === heir;
  return isSame && certifiedAt <= earlier.expiresAt;
}
