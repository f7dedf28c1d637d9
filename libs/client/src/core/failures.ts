/** Tells what guardians' failures mean for a round of requests. */
import type { GuardianApi } from './guardian-api.js';
import { MovedError } from './guardian-errors.js';
import type { Outcome } from './outcome.js';

/**
 * Whether the guardians who have not responded can no longer save a round: q have refused, or so many are in another epoch
 * that no quorum is left in this one. The address of a guardian who has left often hangs.
 */
export function isLost(outcomes: readonly Outcome<unknown>[], [first]: readonly GuardianApi[]): boolean {
  const size = first?.places?.size;
  if (size === undefined) return false;
  const count = (wanted: Outcome<unknown>['kind']): number => outcomes.filter(({ kind }) => kind === wanted).length;
  return count('moved') > size.tolerableAbsences || count('moved') + count('refused') >= size.approvalThreshold;
}

/** Rejections that suggest a different node now runs at the guardian's address. */
const WRONG_NODE_CODES: ReadonlySet<string> = new Set(['WRONG_SUBJECT', 'WRONG_FEDERATION']);

/** A departed guardian that is switched off cannot report the epoch change, so the chain that another one showed does it. */
export function withEpochChange<T>({ index, places }: GuardianApi, outcome: Outcome<T>): Outcome<T> {
  if (places?.isOutdated !== true || !('error' in outcome) || !mayHaveNewAddress(outcome)) return outcome;
  return { index, kind: 'moved', error: new MovedError(index, 'FEDERATION_MOVED', { cause: outcome.error }) };
}

/** True if nothing responds at the address, or something else may: another node, a stale proxy or other server. */
export function mayHaveNewAddress(outcome: Outcome<unknown>): boolean {
  if (outcome.kind === 'unreachable') return outcome.error.problemCode === undefined;
  if (outcome.kind === 'refused') return WRONG_NODE_CODES.has(outcome.error.code);
  if (outcome.kind === 'moved') return outcome.error.reason === 'WRONG_SIGNER';
  return outcome.kind === 'invalid';
}
