/** Lists which backups of a recovery claim this device has taken over, and what the others need. */
import {
  isClosedStatus,
  isReached,
  recoveryDeadline,
  type FederationSize,
  type ParsedStatement,
  type SeedDoubt,
} from '@wardkeep/protocol/internal';
import type { DeviceState, Dispute, StoredClaim } from '../../core/index.js';
import { isDoubtAnswered } from '../../owner/doubted.js';
import type { ClaimedWill } from '../wills/will-status.js';
import type { ClaimSummary } from './claim-summary.js';
import { isRecovery, takeOversOf, uninstalledKeys } from './erased-secrets.js';
import type { AgreedBackup, QueriedClaim } from './query-claim.js';
import type { VersionStatus } from './readiness.js';
import { canSpareGuess } from './spare-guess.js';

/** One backup under the claimed identity, however many of its versions are listed. */
export interface RestoreItem {
  readonly backupId: string;
  /** The key that made its newest listed version. A backup of another key may be a stranger's. */
  readonly madeBy: string;
  /** The claim has opened backups, but none of this key or of one that a recovery links to it. It is a stranger's, or from another device of hers. */
  readonly isOfOtherKey: boolean;
  /** In milliseconds since 1970. */
  readonly committedAt: number;
  /** When the owner key deleted it. Restoring it cancels the deletion, so only the user may choose it. */
  readonly deletedAt?: number;
  /** Set if an override covers that deletion. A thief may have signed it, or the owner herself. */
  readonly isDeletionVoid?: true;
  /** `restored`: this device has taken it over. `locked`: no guesses are left. `unknown`: too few guardians said. */
  readonly status: 'restored' | 'ready' | 'waiting' | 'vetoed' | 'locked' | 'expired' | 'unknown';
  /** Set if it is `vetoed` although the owner is not known to have vetoed. */
  readonly dispute?: Dispute;
  /** Set if someone else may have chosen its seeds. It is opened only if she chooses it, and never rotated. */
  readonly doubt?: SeedDoubt;
  /** Whether it is restored, rotated and saved, so that there is no reason to open it again. For a doubted one, `answerDoubt` stands for the rotation. */
  readonly isFinished: boolean;
  readonly releasableAt: number | null;
  /** After this time it needs a new claim. Absent while approvals are missing. */
  readonly expiresAt?: number;
  /** Whether a text that opened another backup of the same key may be tried on it without asking. */
  readonly mayTryUnasked: boolean;
  /** What a take-over signs again. Null if it is doubted, if that depends on the version, or if t guardians do not agree. */
  readonly conditions: ParsedStatement<'policy'>['body']['paths'] | null;
}

/** How far a recovery has got with all of the owner's items, wills included. */
export interface RestoreProgress {
  readonly restored: number;
  /** Leaves out deleted wills, backups deleted before the claim, and items known to be of another owner key. An item with a void deletion counts. */
  readonly total: number;
  /**
   * Ids of the backups and wills of other owner keys, which `total` leaves out; absent if there are none. They are from
   * another device of hers, or a namesake's, so ask her before calling the recovery complete.
   */
  readonly others?: readonly string[];
  /** Whether q guardians confirm that no item under the claimed identity is left with another device. */
  readonly isLockedOut: boolean;
  /** The report's `unavailable`, without the backups that are restored. */
  readonly unavailable: NonNullable<ClaimSummary['unavailable']>;
}

interface ListedVersion {
  readonly manifestId: string;
  readonly backupId: string;
  readonly status: VersionStatus;
  readonly dispute?: Dispute;
  readonly releasableAt: number | null;
  readonly guessesLeft: number;
  readonly doubt?: SeedDoubt;
  readonly deletedAt?: number;
  readonly isDeletionVoid?: true;
}

function statusOf({ status, guessesLeft }: ListedVersion): RestoreItem['status'] {
  if (status !== 'releasable' && status !== 'released') return status;
  return guessesLeft === 0 ? 'locked' : 'ready';
}

/** The parts of a status report from which progress follows. */
interface Listing extends Pick<ClaimSummary, 'unavailable'> {
  readonly backups: readonly ListedVersion[];
  readonly delayEndsAt: number | null;
  readonly wills?: readonly ClaimedWill[];
}

/** The backups whose take-over by this claim guardians have confirmed. */
function restoredIds(state: DeviceState, claim: StoredClaim): Set<string> {
  const restored = new Set<string>(takeOversOf(claim).map(({ backupId }) => backupId));
  for (const { backupId } of uninstalledKeys(state, claim)) restored.delete(backupId);
  return restored;
}

/** The items that this device holds under the claim's new key, or under that of a later recovery. */
export function idsOfNewKeys({ owners, backups, claims }: DeviceState, claim: StoredClaim): string[] {
  const next = claims.filter((each) => isRecovery(each) && each.openedAt > claim.openedAt);
  const later = owners
    .filter(({ createdAt }) => next.some(({ openedAt }) => createdAt !== null && createdAt >= openedAt))
    .map(({ key }) => key);
  const keys = new Set([takeOversOf(claim)[0]?.newOwnerKey, ...later]);
  return backups.filter(({ ownerKey }) => keys.has(ownerKey)).map(({ backupId }) => backupId);
}

export const makerOf = ({ manifest }: AgreedBackup) => manifest.body.header.ownerKey;
const idOf = ({ manifest }: Pick<AgreedBackup, 'manifest'>): string => manifest.body.header.backupId;

/** Once a recovery has opened a listed version, leaves out the backups of which its key made no version. */
export function preferOwn(claim: StoredClaim, listed: readonly AgreedBackup[]): readonly AgreedBackup[] {
  const opened = new Set(claim.attempts.filter(({ status }) => status === 'right').map(({ manifestId }) => manifestId));
  const keys = new Set(listed.filter(({ manifest }) => opened.has(manifest.id)).map(makerOf));
  if (keys.size === 0 || !isRecovery(claim)) return listed;
  const own = new Set(listed.filter((each) => keys.has(makerOf(each))).map(idOf));
  return listed.filter((each) => own.has(idOf(each)));
}

/** Adds the backups of her earlier and later devices. A version that a recovery renewed names its first key and its new one. */
function linkedIds(own: readonly AgreedBackup[], listed: readonly AgreedBackup[]): Set<string> {
  const keysOf = (each: AgreedBackup): string[] => [makerOf(each), each.manifest.body.header.origin.ownerKey];
  const keys = new Set(own.flatMap(keysOf));
  const linked = listed.filter((each) => keysOf(each).some((key) => keys.has(key)));
  return linked.length > own.length ? linkedIds(linked, listed) : new Set(linked.map(idOf));
}

/**
 * @param listed - newest first
 * @param earlier - from `heldAlready`
 */
export function restoreItems(
  state: DeviceState,
  claim: StoredClaim,
  listed: readonly AgreedBackup[],
  earlier: readonly AgreedBackup[],
  { backups, delayEndsAt, unavailable = [] }: Listing,
): RestoreItem[] {
  const earlierIds = new Set(earlier.map(idOf));
  const restored = new Set([...restoredIds(state, claim), ...earlierIds]);
  const own = linkedIds(preferOwn(claim, listed), listed);
  const takeOvers = takeOversOf(claim);
  return listed.flatMap(({ manifest, committedAt, policy }) => {
    const { backupId, ownerKey: madeBy } = manifest.body.header;
    const versions = backups.filter((each) => each.backupId === backupId);
    const [newest, ...older] = versions;
    if (newest?.manifestId !== manifest.id) return [];
    const taken = takeOvers.find((each) => each.backupId === backupId);
    const ids = new Set([taken?.manifestId, ...versions.map(({ manifestId }) => manifestId)]);
    const guesses = claim.attempts.filter(({ manifestId }) => ids.has(manifestId));
    const isRotated = state.backups.every(
      (each) => each.backupId !== backupId || each.receipts.length > 0 || isDoubtAnswered(each),
    );
    const isFinished =
      taken === undefined
        ? earlierIds.has(backupId)
        : restored.has(backupId) && isRotated && guesses.some(({ isSaved }) => isSaved);
    const { deletedAt, isDeletionVoid, dispute, doubt } = newest;
    const isExpired = unavailable.some((each) => each.backupId === backupId && each.reason === 'expired');
    const status = isExpired
      ? 'expired'
      : versions.some((each) => statusOf(each) === 'ready')
        ? 'ready'
        : statusOf(newest);
    const item: RestoreItem = {
      backupId,
      madeBy,
      isOfOtherKey: !own.has(backupId) && !restored.has(backupId),
      committedAt,
      status: restored.has(backupId) ? 'restored' : status,
      ...(status === 'vetoed' && dispute && { dispute }),
      ...(deletedAt !== undefined && { deletedAt }),
      ...(isDeletionVoid && { isDeletionVoid }),
      ...(doubt && { doubt }),
      isFinished,
      releasableAt: newest.releasableAt,
      ...(newest.releasableAt !== null && { expiresAt: recoveryDeadline({ delayEndsAt }, newest.releasableAt) }),
      mayTryUnasked: !isFinished && !isExpired && guesses.at(-1)?.status !== 'wrong' && canSpareGuess(versions),
      conditions: older.length === 0 && doubt === undefined ? (policy?.body.paths ?? null) : null,
    };
    return [item];
  });
}

/** Whether an item counts as hers to restore. A deletion may come from the lost device if it is void, or followed the claim. */
export const mayBeWanted = (
  { deletedAt, isDeletionVoid }: Pick<RestoreItem, 'deletedAt' | 'isDeletionVoid'>,
  { openedAt }: StoredClaim,
): boolean => isDeletionVoid === true || !isReached(deletedAt, openedAt);

/** The guardians' responses to a query that was sent at `askedAt`. */
interface Responses extends Pick<QueriedClaim, 'responses'> {
  readonly size: FederationSize;
  readonly askedAt: number;
}

export function restoreProgress(
  state: DeviceState,
  claim: StoredClaim,
  { items, wills = [], unavailable = [] }: Listing & { readonly items: readonly RestoreItem[] },
  asked: Responses,
): RestoreProgress {
  const restored = restoredIds(state, claim);
  // Taking over a backup starts the wait of every will of its key, so a will that still needs proof has another key.
  const unproven = restored.size > 0 ? ['needs-backup', 'needs-meeting'] : [];
  for (const { backupId, status } of wills) if (status === 'taken-over') restored.add(backupId);
  for (const { backupId, status } of items) if (status === 'restored') restored.add(backupId);
  const held = new Set([...restored, ...idsOfNewKeys(state, claim)]);
  const isLeft = ({ backupId }: { readonly backupId: string }): boolean => !held.has(backupId);
  const wanted = items.filter((item) => mayBeWanted(item, claim));
  const others = [
    ...wanted.filter(({ isOfOtherKey }) => isOfOtherKey),
    ...wills.filter(({ status }) => unproven.includes(status)),
  ].filter(isLeft);
  const left = [
    ...wanted.filter(({ isOfOtherKey }) => !isOfOtherKey),
    ...wills.filter(({ status }) => status !== 'deleted' && !unproven.includes(status)),
    ...unavailable.filter(({ reason }) => ['damaged', 'renamed', 'after-release'].includes(reason)),
    // Once the whole claim has expired, guardians list her backups only here.
    ...(items.length === 0 ? unavailable.filter(({ reason }) => reason === 'expired') : []),
  ].filter(isLeft);
  return {
    restored: restored.size,
    total: restored.size + new Set(left.map(({ backupId }) => backupId)).size,
    ...(others.length > 0 && { others: others.map(({ backupId }) => backupId) }),
    isLockedOut: restored.size > 0 && left.length === 0 && isNothingLeft(held, asked),
    unavailable: unavailable.filter(isLeft),
  };
}

/**
 * Items of other keys count too, because the lost device may hold several. A guardian lists every item only after the
 * federation's delay, and a response without `wills` confirms nothing.
 */
function isNothingLeft(held: ReadonlySet<string>, { responses, size, askedAt }: Responses): boolean {
  const confirming = [...responses].filter(
    ([, { status, delayEndsAt, backups, wills, unavailable = [], hasUnmatched }]) => {
      if (wills === undefined || hasUnmatched === true || !isReached(delayEndsAt, askedAt) || isClosedStatus(status))
        return false;
      const others = [...wills, ...unavailable.filter(({ reason }) => reason !== 'left-behind')];
      return [...backups.map(idOf), ...others.map(({ backupId }) => backupId)].every((id) => held.has(id));
    },
  );
  return size.hasApprovalQuorum(confirming.map(([index]) => index));
}
