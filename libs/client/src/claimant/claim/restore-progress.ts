/** Lists which backups of a recovery claim this device has taken over, and what the others need. */
import type { ParsedStatement } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredClaim } from '../../internal/index.js';
import { isSaved, takeOversOf, uninstalledKeys } from './erased-secrets.js';
import type { AgreedBackup } from './query-claim.js';

/** One backup under the claimed identity, however many of its versions are listed. */
export interface RestoreItem {
  readonly backupId: string;
  /** The key that made its newest listed version. A backup of another key may be a stranger's. */
  readonly madeBy: string;
  /** In milliseconds since 1970. */
  readonly committedAt: number;
  /** `restored`: this device has taken it over. `locked`: no guesses are left. */
  readonly status: 'restored' | 'ready' | 'waiting' | 'vetoed' | 'locked';
  readonly releasableAt: number | null;
  /** Whether a text that opened another backup of the same key may be tried on it without asking. */
  readonly mayTryUnasked: boolean;
  /** What a take-over signs again. Null if that depends on the version, or if t guardians do not agree. */
  readonly conditions: ParsedStatement<'policy'>['body']['paths'] | null;
}

interface VersionStatus {
  readonly manifestId: string;
  readonly backupId: string;
  readonly status: 'waiting' | 'releasable' | 'vetoed' | 'released';
  readonly releasableAt: number | null;
  readonly guessesLeft: number;
}

function statusOf({ status, guessesLeft }: VersionStatus): RestoreItem['status'] {
  if (status === 'waiting' || status === 'vetoed') return status;
  return guessesLeft === 0 ? 'locked' : 'ready';
}

/** The backups whose take-over by this claim guardians have confirmed. */
export function restoredIds(state: DeviceState, claim: StoredClaim): ReadonlySet<string> {
  const restored = new Set<string>(takeOversOf(claim).map(({ backupId }) => backupId));
  for (const { backupId } of uninstalledKeys(state, claim)) restored.delete(backupId);
  return restored;
}

/** @param listed - newest first */
export function restoreItems(
  state: DeviceState,
  claim: StoredClaim,
  listed: readonly AgreedBackup[],
  statuses: readonly VersionStatus[],
): RestoreItem[] {
  const restored = restoredIds(state, claim);
  return listed.flatMap(({ manifest, committedAt, policy }) => {
    const { backupId, ownerKey: madeBy } = manifest.body.header;
    const [newest, ...older] = statuses.filter((each) => each.backupId === backupId);
    if (newest?.manifestId !== manifest.id) return [];
    const guesses = claim.attempts.filter(({ manifestId }) => manifestId === manifest.id);
    const isRestored = restored.has(backupId);
    const isWanted = !isRestored || !guesses.some(isSaved);
    const canSpareGuess = newest.guessesLeft > 1 && guesses.at(-1)?.status !== 'wrong';
    const item: RestoreItem = {
      backupId,
      madeBy,
      committedAt,
      status: isRestored ? 'restored' : statusOf(newest),
      releasableAt: newest.releasableAt,
      mayTryUnasked: isWanted && canSpareGuess && older.length === 0 && statusOf(newest) === 'ready',
      conditions: older.length === 0 ? (policy?.body.paths ?? null) : null,
    };
    return [item];
  });
}
