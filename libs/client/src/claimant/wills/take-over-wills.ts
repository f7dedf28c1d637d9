/** Takes over the wills of a recovery once their wait is over (docs/protocol/recovery.md). */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { buildWillOwnerKey, statementIdField } from '@wardkeep/protocol/internal';
import { federationTime } from '../../core/clock-correction.js';
import { acrossEpochs } from '../../core/across-epochs.js';
import {
  hasEpochMismatch,
  openFederation,
  quorumError,
  RefusedError,
  TooFewGuardiansError,
  withProgress,
  type ClientContext,
} from '../../core/index.js';
import { submitStatements } from '../../core/submit.js';
import { loadClaim, type OpenedClaim } from '../claim/claim-session.js';
import { queryClaim } from '../claim/query-claim.js';
import { prepareOwnerKey, storeWill } from './store-will.js';
import { willsIn, type ClaimedWill, type WillResponses } from './will-status.js';

/**
 * Takes over each will of a recovery whose wait is over, without opening it, and stores it among this device's backups.
 * `claimStatus` and `checkUp` do the same, but leave a will `ready` where this throws.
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
  await cryptoReady();
  const { claim, responses, outcomes } = await queryCurrent(context, await loadClaim(context, claimId));
  const { size } = claim.federation.config;
  if (!size.hasRecoverQuorum(responses.keys())) throw quorumError('query-claim', size.recoverThreshold, outcomes);
  const { wills, failure } = await settleWills(context, claim, responses);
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

/** Takes over the wills that are ready. One is `taken-over` only once this device has stored it, and a failure stops no other. */
export async function settleWills(context: ClientContext, claim: OpenedClaim, responses: WillResponses) {
  const wills: ClaimedWill[] = [];
  let failure: RefusedError | TooFewGuardiansError | null = null;
  for (const will of willsIn(responses, claim.federation.config)) {
    const isStored = claim.stored.wills?.stored.includes(will.backupId) === true;
    const isDue = will.status === 'ready' || will.status === 'taken-over';
    try {
      if (isDue && !isStored) await takeOver(context, claim, will, responses);
      wills.push(isDue || isStored ? { ...will, status: 'taken-over', readyAt: null } : will);
    } catch (error) {
      if (!(error instanceof RefusedError || error instanceof TooFewGuardiansError)) throw error;
      failure ??= error;
      wills.push({ ...will, status: 'ready' });
    }
  }
  return { wills, failure };
}

async function takeOver(
  context: ClientContext,
  claim: OpenedClaim,
  will: ClaimedWill,
  known: WillResponses,
): Promise<void> {
  const { federation, claimId, session } = claim;
  const key = await prepareOwnerKey(context, claim);
  let latest = { claim, responses: known };
  if (will.status === 'ready') {
    const wanted = { claimId, backupId: will.backupId, manifestId: statementIdField.parse(will.manifestId) };
    const { text } = buildWillOwnerKey(
      wanted,
      federation.config,
      { session: session.signing, newOwner: key },
      federationTime(context, federation),
    );
    await withProgress(context, 'install-owner-key', () =>
      submitStatements(context, federation, { text }, { need: (size) => size.approvalThreshold }),
    );
    latest = await queryCurrent(context, claim);
  }
  if (!(await storeWill(context, latest.claim, { ...will, key }, latest.responses)))
    throw new TooFewGuardiansError('query-claim', federation.config.size.recoverThreshold, 0, []);
}
