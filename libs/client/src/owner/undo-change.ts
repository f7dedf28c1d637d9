/** Reverses a pending change of policy. */
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { InputError, readState, type ClientContext, type GuardianOutcome } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { findActs } from './acts/pending-acts.js';
import { amendPolicy } from './change-policy.js';
import { openOwnBackup } from './owner-statement.js';
import { readPlan } from './read-policy.js';

/**
 * Signs the conditions, heirs and address from before a pending change again, so that they outrank it. This is a change like any
 * other: it can end pending too, and if guardians had the first one, what it loosens applies after the usual delay.
 *
 * @example
 * ```ts
 * const act = pendingActsOf(await readState(context)).find(({ reversedBy }) => reversedBy === 'undoChange');
 * if (act !== undefined) await undoChange(context, act.actId);
 * ```
 * @throws InputError INPUT_INVALID unless the act is pending and `reversedBy` this call; otherwise as `changePolicy`
 */
export async function undoChange(context: ClientContext, actId: string): Promise<readonly GuardianOutcome[]> {
  context = await beginOperation(context);
  const policy = findActs(await readState(context), { actId })[0]?.replaces;
  if (policy === undefined) throw new InputError('INPUT_INVALID', 'no such change is pending and can be undone');
  const { backupId, federationId, paths } = parseEnvelopeOf(policy, 'policy').body;
  const { stored, owner } = await openOwnBackup(context, backupId, federationId);
  const plan = (await readPlan({ ...stored, policy }, owner)) ?? undefined;
  return amendPolicy(context, stored, () => ({ paths, plan }), { isRestatement: true });
}
