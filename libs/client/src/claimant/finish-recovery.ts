/** Erases what a recovery has left on the device. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { isReached } from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import { changeState, type ClientContext, type DeviceState, readState, type StoredClaim } from '../core/index.js';
import { getStoredClaim, loadClaim, type OpenedClaim } from './claim/claim-session.js';
import { eraseBlinds, isFinished, isRecovery, takeOversOf } from './claim/erased-secrets.js';
import { queryClaim } from './claim/query-claim.js';
import { idsOfNewKeys } from './claim/restore-progress.js';
import { isRenewed } from './recovery/take-over.js';

/** Input to {@link finishRecovery}. The backup's ids are those that `recover` returned. */
export interface FinishRecoveryInput {
  /** Defaults to the newest claim of this device. */
  readonly claimId?: string | undefined;
  readonly backupId: string;
  readonly manifestId: string;
}

/**
 * Call this once the user has saved the recovered secrets. It erases the blinds of all guesses, with which a thief of the
 * device could test memorable information offline.
 *
 * It also erases the claim's session keys, if q guardians confirm that the claim has no other backup to open, and all that
 * it opened are saved and rotated. While a will waits they stay, and the `checkUp` after its take-over erases them. An inheritance claim is left as it is.
 *
 * @example
 * ```ts
 * const { backupId, manifestId } = await recover(context, { memorable, onSecrets: saveToWallet });
 * await finishRecovery(context, { backupId, manifestId });
 * ```
 * @returns whether the session keys are erased; `dropClaim` erases them in any case
 * @throws InputError NOT_CLAIMED
 */
export async function finishRecovery(context: ClientContext, input: FinishRecoveryInput): Promise<boolean> {
  await cryptoReady();
  const stored = await getStoredClaim(context, input.claimId);
  if (isFinished(stored) || !isRecovery(stored)) return isFinished(stored);
  const claim = await loadClaim(context, stored.claimId);
  // A repeated recovery may have opened the renewed version, and the guess at the one taken over is then saved too.
  const taken = takeOversOf(stored).find(({ backupId }) => backupId === input.backupId);
  const saved = [input.manifestId, taken?.manifestId];
  await changeState(context, (state) =>
    eraseBlinds(state, ({ manifestId, status }) =>
      status === 'right' && saved.includes(manifestId) ? 'saved' : 'erased',
    ),
  );
  return taken !== undefined && eraseSessionKeys(context, claim);
}

/** Erases a claim's keys if it has nothing left to open, save or take over, and returns whether they are erased. */
export async function eraseSessionKeys(context: ClientContext, claim: OpenedClaim): Promise<boolean> {
  const { stored } = claim;
  if (await mayOpenMore(context, claim)) return false;
  const { claims } = await changeState(context, (state) => ({
    ...state,
    claims: state.claims.map((each) =>
      each.claimId === stored.claimId && isSettled(state, each) ? withoutKeys(each) : each,
    ),
  }));
  return claims.some((each) => each.claimId === stored.claimId && isFinished(each));
}

/**
 * Guardians list all backups only once the federation's delay is over, and a damaged one once it is repaired. One that
 * the lost device has renewed since, or that has expired, needs a new claim, which only this claim's status tells her. A
 * renamed one needs this claim for an override.
 */
async function mayOpenMore(context: ClientContext, claim: OpenedClaim): Promise<boolean> {
  const { size } = claim.federation.config;
  const askedAt = context.clock.now();
  const { responses } = await queryClaim(context, claim, (found) => size.hasApprovalQuorum(found.keys()));
  const taken = new Set(claim.stored.takeOvers.map(({ backupId }) => backupId));
  const held = new Set<string>([...taken, ...idsOfNewKeys(await readState(context), claim.stored)]);
  const complete = [...responses].filter(
    ([, { delayEndsAt, backups, unavailable = [], wills = [] }]) =>
      isReached(delayEndsAt, federationTime(context, claim.federation, askedAt)) &&
      wills.every(({ backupId }) => claim.stored.wills?.stored.some((id) => id === backupId)) &&
      unavailable.every(
        ({ reason, backupId }) =>
          reason !== 'damaged' && (!['renamed', 'after-release', 'expired'].includes(reason) || held.has(backupId)),
      ) &&
      backups.every(({ manifest }) => taken.has(manifest.body.header.backupId)),
  );
  return !size.hasApprovalQuorum(complete.map(([index]) => index));
}

const isSettled = ({ backups }: DeviceState, claim: StoredClaim): boolean =>
  takeOversOf(claim).every(
    ({ newOwnerKey, manifestId, backupId }) =>
      backups.some((backup) => backup.backupId === backupId && backup.ownerKey === newOwnerKey && isRenewed(backup)) &&
      claim.attempts.some((guess) => guess.manifestId === manifestId && guess.isSaved),
  );

/** The entry stays, so that a check-up recognises the claim as this device's own. */
function withoutKeys({ wills: _, ...claim }: StoredClaim): StoredClaim {
  return { ...claim, keys: null, status: 'released', parcels: [], takeOvers: [], documents: [], evidenceLists: [] };
}
