/** Sends a signed act of an owner, a claimant or an heir, so that it ends done, not done or pending. */
import { federationTime } from '../../core/clock-correction.js';
import {
  changeState,
  ClientError,
  openFederation,
  readState,
  type ClientContext,
  type GuardianOutcome,
  type JoinedFederation,
  type StoredAct,
} from '../../core/index.js';
import { asPending } from '../../core/not-done.js';
import { submitToQuorum } from '../../core/submit.js';
import {
  describeAct,
  findActs,
  withAct,
  withActDone,
  withActNotDone,
  withoutActs,
  type ActType,
} from './pending-acts.js';

/**
 * Stores an act, has `send` deliver it, and records the outcome. If the device dies or the call is aborted, the act is pending.
 *
 * @param send - calls `onNotDone` before it throws, if guardians have proven that
 * @throws the error of `send`, with `isPending` unless the act is proven not done
 */
export async function performAct<T>(
  context: ClientContext,
  act: StoredAct,
  send: (onNotDone: () => void) => Promise<T>,
): Promise<T> {
  const described = describeAct(act);
  const known = { isRepeat: false, isNotDone: false };
  await changeState(context, (state) => {
    known.isRepeat = findActs(state, { actId: described.actId }).length > 0;
    return withAct(state, act);
  });
  try {
    const result = await send(() => void (known.isNotDone = true));
    const acceptedAt = known.isRepeat ? federationTime(context, described) : described.signedAt;
    await changeState(context, (state) => withActDone(state, act, acceptedAt));
    return result;
  } catch (error) {
    if (!known.isNotDone || !(error instanceof ClientError)) throw asPending(error);
    await changeState(context, (state) => withActNotDone(state, act));
    throw error;
  }
}

/**
 * Performs an act that is done once q guardians accept it. The rest are then too few to act against it, and it survives a
 * reshare (docs/protocol/reshare.md).
 *
 * @param federation - if missing, it is opened after the act is stored
 * @returns each guardian's outcome; those that were offline get the act by replication
 * @throws RefusedError, TooFewGuardiansError or FederationSplitError, as {@link performAct}
 */
export function sendAct(
  context: ClientContext,
  act: StoredAct,
  federation?: JoinedFederation,
): Promise<readonly GuardianOutcome[]> {
  const { statement: text, parcels } = act;
  return performAct(context, act, async (onNotDone) => {
    const joined = federation ?? (await openFederation(context, describeAct(act).federationId));
    return submitToQuorum(context, joined, parcels === undefined ? { text } : { text, parcels }, onNotDone);
  });
}

/** Settles a claim's pending acts that a status query has shown guardians to hold. Writes nothing if there are none. */
export async function confirmClaimActs(
  context: ClientContext,
  claimId: string,
  held: readonly ActType[],
): Promise<void> {
  const before = await readState(context);
  const acts = held.flatMap((type) => findActs(before, { type, claimId }));
  if (acts.length > 0) await changeState(context, (state) => withoutActs(state, acts));
}
