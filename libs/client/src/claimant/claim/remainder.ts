/** Decides whether a recovery has anything left to do (docs/protocol/recovery.md). */
import { isReached } from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import { readState, type ClientContext, type DeviceState, type StoredClaim } from '../../core/index.js';
import { isRenewed } from '../recovery/is-renewed.js';
import { willsIn } from '../wills/will-status.js';
import type { VerifiedClaimResponse } from './claim-response.js';
import type { OpenedClaim } from './claim-session.js';
import { hasUnmatchedIn } from './doubt.js';
import { takeOversOf } from './erased-secrets.js';
import { heldAlready, withEarlierWills } from './held-already.js';
import type { AgreedBackup, QueriedClaim } from './query-claim.js';
import { idsOfNewKeys, mayBeWanted } from './restore-progress.js';
import { deletionOf } from './select-backup.js';
import { unreportedVersions } from './unreported-versions.js';

/**
 * What a claim can still bring. `optional` items are no task, but she may yet choose them: those that were deleted
 * before the claim, those that await a match, and those that an earlier recovery has brought to this device.
 */
type Remainder = 'nothing' | 'optional' | 'wanted' | 'unknown';

type Claim = Pick<OpenedClaim, 'federation' | 'stored'>;
type Queried = Pick<QueriedClaim, 'responses' | 'backups'>;

const idOf = ({ manifest }: Pick<AgreedBackup, 'manifest'>): string => manifest.body.header.backupId;

/**
 * Whether a recovery has brought something, and she has saved each backup that it took over, and renewed, deleted or
 * disowned it. So the claim can show a doubted seed again until she has moved its funds.
 */
export const isSettled = ({ backups }: DeviceState, claim: StoredClaim): boolean =>
  claim.takeOvers.length + (claim.wills?.stored.length ?? 0) > 0 &&
  takeOversOf(claim).every(
    ({ newOwnerKey, manifestId, backupId }) =>
      backups.some(
        (backup) =>
          backup.backupId === backupId &&
          backup.ownerKey === newOwnerKey &&
          (isRenewed(backup) || backup.isDisowned === true || backup.endsAt !== undefined),
      ) && claim.attempts.some((guess) => guess.manifestId === manifestId && guess.isSaved),
  );

/**
 * Takes the word of q guardians. One lists all backups only once the federation's delay is over.
 *
 * @param askedAt - the device's time just before the query
 */
export async function findRemainder(
  context: ClientContext,
  claim: Claim,
  queried: Queried,
  askedAt: number,
): Promise<Remainder> {
  const { federation, stored } = claim;
  const state = await readState(context);
  if (!isSettled(state, stored)) return 'wanted';
  const now = federationTime(context, federation, askedAt);
  const lists = [...queried.responses]
    .filter(([, { delayEndsAt }]) => isReached(delayEndsAt, now))
    .map(([index, response]) => ({ index, ids: idsLeftIn(response, state, stored) }));
  const agreeThat = (holds: (id: string) => boolean): boolean =>
    federation.config.size.hasApprovalQuorum(lists.flatMap(({ index, ids }) => (ids.every(holds) ? [index] : [])));
  if (!agreeThat(() => true)) return 'unknown';
  // An unmatched backup is hers or a namesake's, and only this claim's keys let guardians still match it.
  const hasUnmatched = hasUnmatchedIn(queried.responses, federation.config.size);
  if (agreeThat(() => false)) return hasUnmatched ? 'optional' : 'nothing';
  const optional = await findOptionalIds(context, state, claim, queried);
  return agreeThat((id) => optional.includes(id)) ? 'optional' : 'wanted';
}

/**
 * A damaged backup is offered once it is repaired. One that the lost device has renewed since, or that has expired, needs a new
 * claim, which only this claim's status tells her. A renamed one needs this claim for an override.
 */
function idsLeftIn(response: VerifiedClaimResponse, state: DeviceState, claim: StoredClaim): string[] {
  const { status, backups, unavailable = [], wills = [] } = response;
  // Only optional items were left, and she has let them expire.
  if (claim.isRestored && status === 'expired') return [];
  const reasons = ['renamed', 'after-release', ...(claim.isRestored ? [] : ['expired'])];
  const taken = new Set<string>(claim.takeOvers.map(({ backupId }) => backupId));
  const held = new Set([...taken, ...idsOfNewKeys(state, claim)]);
  return [
    ...backups.map(idOf).filter((id) => !taken.has(id)),
    ...wills.map(({ backupId }) => backupId).filter((id) => !claim.wills?.stored.some((each) => each === id)),
    ...unavailable
      .filter(({ reason, backupId }) => reason === 'damaged' || (reasons.includes(reason) && !held.has(backupId)))
      .map(({ backupId }) => backupId),
  ];
}

/** The same items that `restoreProgress` does not count as left. */
async function findOptionalIds(
  context: ClientContext,
  state: DeviceState,
  { federation, stored }: Claim,
  { responses, backups }: Queried,
): Promise<string[]> {
  const { config } = federation;
  const earlier = await unreportedVersions(context, federation, state, heldAlready(state, stored, backups));
  const wanted = backups.filter((each) => mayBeWanted(deletionOf(each, config.size), stored)).map(idOf);
  return [
    ...backups.map(idOf).filter((id) => !wanted.includes(id)),
    ...earlier.map(idOf),
    ...withEarlierWills(state, earlier, willsIn(responses, config))
      .filter(({ status, backupId }) => status === 'deleted' || (status === 'taken-over' && isHeld(state, backupId)))
      .map(({ backupId }) => backupId),
  ];
}

const isHeld = ({ backups }: DeviceState, id: string): boolean => backups.some(({ backupId }) => backupId === id);
