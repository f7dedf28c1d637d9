/** Takes over the wills of a recovery once their wait is over (docs/protocol/recovery.md). */
import type { SigningKey } from '@wardkeep/crypto/internal';
import { buildWillOwnerKey, statementIdField } from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import { acrossEpochs } from '../../core/across-epochs.js';
import {
  hasEpochMismatch,
  InputError,
  openFederation,
  quorumError,
  RefusedError,
  TooFewGuardiansError,
  withProgress,
  type ClientContext,
} from '../../core/index.js';
import { submitStatements } from '../../core/submit.js';
import { beginOperation } from '../../core/spare-time.js';
import { loadClaim, type OpenedClaim } from '../claim/claim-session.js';
import { queryClaim } from '../claim/query-claim.js';
import { prepareOwnerKey, storeWill } from './store-will.js';
import { awaitsConsent, willsIn, type ClaimedWill, type WillResponses } from './will-status.js';

/**
 * Takes over each will of a recovery whose wait is over, without opening it, and stores it among this device's backups.
 * `claimStatus` and `checkUp` do the same, but leave a will `ready` where this throws. All three leave one that has a
 * `voidDeletedAt`.
 *
 * @example
 * ```ts
 * const wills = await takeOverWills(context);
 * for (const { status, readyAt } of wills) if (status === 'waiting') console.log('come back at', readyAt);
 * ```
 * @param claimId - defaults to the newest claim of this device
 * @returns all wills under the claim, with their status afterwards
 * @throws InputError NOT_CLAIMED
 * @throws RefusedError such as WILL_NOT_READY; TooFewGuardiansError
 */
export async function takeOverWills(context: ClientContext, claimId?: string): Promise<readonly ClaimedWill[]> {
  return takeOverDue(context, claimId);
}

/** Input to {@link restoreDeletedWill}. */
export interface RestoreDeletedWillInput {
  /** Defaults to the newest claim of this device. */
  readonly claimId?: string | undefined;
  readonly backupId: string;
}

/**
 * Takes over a `ready` will whose deletion an override has voided. That cancels the deletion, so its heirs can inherit it
 * again: ask the user first.
 *
 * @example
 * ```ts
 * for (const { backupId, status, voidDeletedAt } of await takeOverWills(context)) {
 *   if (status === 'ready' && voidDeletedAt && (await ownerWants(backupId))) await restoreDeletedWill(context, { backupId });
 * }
 * ```
 * @returns all wills under the claim, with their status afterwards
 * @throws InputError BACKUP_NOT_FOUND if the claim has no such will; as {@link takeOverWills}
 */
export async function restoreDeletedWill(
  context: ClientContext,
  input: RestoreDeletedWillInput,
): Promise<readonly ClaimedWill[]> {
  const { claimId, backupId } = input;
  const wills = await takeOverDue(context, claimId, backupId);
  if (wills.every((will) => will.backupId !== backupId))
    throw new InputError('BACKUP_NOT_FOUND', 'this claim lists no such will');
  return wills;
}

async function takeOverDue(context: ClientContext, claimId?: string, undeleted?: string): Promise<ClaimedWill[]> {
  context = await beginOperation(context);
  const { claim, responses, outcomes } = await queryCurrent(context, await loadClaim(context, claimId));
  const { size } = claim.federation.config;
  if (!size.hasRecoverQuorum(responses.keys())) throw quorumError('query-claim', size.recoverThreshold, outcomes);
  const { wills, failure } = await settleWills(context, claim, responses, undeleted);
  if (failure !== null) throw failure;
  return wills;
}

/** Queries the guardians of the newest epoch: a will's wait is long enough for them to change. */
export async function queryCurrent(context: ClientContext, known: OpenedClaim) {
  const ask = async (federation: OpenedClaim['federation']) => {
    const claim = { ...known, federation };
    return { claim, ...(await queryClaim(context, claim)) };
  };
  const federation = await openFederation(context, known.federation.federationId);
  return acrossEpochs(context, federation, ask, ({ outcomes }) => hasEpochMismatch(outcomes));
}

/**
 * Takes over the wills that are ready. One is `taken-over` only once this device has stored it, and a failure stops no other.
 *
 * @param undeleted - the id of a will that the owner wants in spite of its void deletion
 */
export async function settleWills(
  context: ClientContext,
  claim: OpenedClaim,
  responses: WillResponses,
  undeleted?: string,
) {
  const listed = willsIn(responses, claim.federation.config);
  const isStored = ({ backupId }: ClaimedWill): boolean => claim.stored.wills?.stored.includes(backupId) === true;
  const isWanted = (will: ClaimedWill): boolean => !awaitsConsent(will) || will.backupId === undeleted;
  const due = listed.filter((will) => isWanted(will) && !isStored(will) && DUE.includes(will.status));
  const failures = await takeOver(context, claim, due, responses);
  const wills = listed.map((will): ClaimedWill => {
    if (failures.has(will)) return { ...will, status: 'ready' };
    return isStored(will) || due.includes(will) ? { ...will, status: 'taken-over', readyAt: null } : will;
  });
  const [failure = null] = failures.values();
  return { wills, failure };
}

const DUE: readonly ClaimedWill['status'][] = ['ready', 'taken-over'];

/**
 * Sends each take-over that guardians lack, then fetches all the wills with one query and stores them.
 *
 * @returns the error of each will that is not stored
 */
async function takeOver(context: ClientContext, claim: OpenedClaim, due: readonly ClaimedWill[], known: WillResponses) {
  const failures = new Map<ClaimedWill, RefusedError | TooFewGuardiansError>();
  if (due.length === 0) return failures;
  const failing = (wills: readonly ClaimedWill[]) => (error: unknown) => {
    if (!(error instanceof RefusedError || error instanceof TooFewGuardiansError)) throw error;
    for (const will of wills) failures.set(will, error);
  };
  const key = await prepareOwnerKey(context, claim);
  const ready = due.filter(({ status }) => status === 'ready');
  for (const will of ready) await sendTakeOver(context, claim, will, key).catch(failing([will]));
  const sent = ready.filter((will) => !failures.has(will));
  const fetched = sent.length === 0 ? undefined : await queryCurrent(context, claim).catch(failing(sent));
  const latest = fetched ?? { claim, responses: known };
  for (const will of due.filter((each) => !failures.has(each)))
    if (!(await storeWill(context, latest.claim, { ...will, key }, latest.responses)))
      failures.set(will, new TooFewGuardiansError('query-claim', claim.federation.config.size.recoverThreshold, 0, []));
  return failures;
}

async function sendTakeOver(context: ClientContext, claim: OpenedClaim, will: ClaimedWill, newOwner: SigningKey) {
  const { federation, claimId, session } = claim;
  const wanted = { claimId, backupId: will.backupId, manifestId: statementIdField.parse(will.manifestId) };
  const signers = { session: session.signing, newOwner };
  const { text } = buildWillOwnerKey(wanted, federation.config, signers, federationTime(context, federation));
  await withProgress(context, 'install-owner-key', () =>
    submitStatements(context, federation, { text }, { need: (size) => size.approvalThreshold }),
  );
}
