/** Sends a pending act again. */
import { resendClaim } from '../claimant/open-claim.js';
import { sendWithdrawal } from '../claimant/withdraw-claim.js';
import { InputError, readState, type ClientContext, type GuardianOutcome } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { describeAct, findActs } from '../owner/acts/pending-acts.js';
import { sendAct } from '../owner/acts/send-act.js';

/**
 * Sends the same bytes of a pending act again, and returns once it is done. Call it only when the user asks: someone else may
 * hold the device by now, or she may have changed her mind. Only vetoes are resent by themselves, with every check-up.
 *
 * @example
 * ```ts
 * for (const { actId, type } of pendingActsOf(await readState(context)))
 *   if ((await askOwner(`Send the ${type} again?`)) === 'yes') await resendAct(context, actId);
 * ```
 * @throws InputError INPUT_INVALID if no such act is pending
 * @throws RefusedError, TooFewGuardiansError. With `isPending` the act stays pending, and without it is not done
 */
export async function resendAct(context: ClientContext, actId: string): Promise<readonly GuardianOutcome[]> {
  context = await beginOperation(context);
  const [act] = findActs(await readState(context), { actId });
  if (act === undefined) throw new InputError('INPUT_INVALID', 'no such act is pending; it may have been confirmed');
  const { type } = describeAct(act);
  if (type === 'claim') return resendClaim(context, act);
  return type === 'withdraw' ? sendWithdrawal(context, act) : sendAct(context, act);
}
