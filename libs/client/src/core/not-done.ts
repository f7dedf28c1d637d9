/**
 * Decides whether a statement that missed its quorum can still take effect (docs/adr/devices.md). One guardian that has accepted
 * it passes it on to the others, and a guardian whose response was lost looks like one that is off. So "not done" needs proof.
 */
import type { FederationSize } from '@wardkeep/protocol/internal';
import { ClientError, RefusedError } from './guardian-errors.js';
import type { Outcome } from './outcome.js';

/** Guardians that refuse for one of these reasons would also refuse, or ignore, the copy that a silent one passes on. */
const LASTING_REASONS: ReadonlySet<string> = new Set([
  'BACKUP_NOT_CLAIMED',
  'CLAIM_CLOSED',
  'CLAIM_NOT_JOINED',
  'OWNER_KEY_OVERRIDDEN',
  'OWNER_KEY_REPLACED',
  'POLICY_INVALID',
  'POLICY_STALE',
  'STATEMENTS_TOO_MANY',
  'WILL_NOT_RENEWED',
]);

/** The code with which a guardian says that it lacks the statement. A guardian that holds a statement accepts it again. */
function refusalIn(outcome: Outcome<unknown>): string | null {
  if (outcome.kind === 'refused') return outcome.error.code;
  if (outcome.kind === 'unreachable') return outcome.error.problemCode === 'CLAIMS_FULL' ? 'CLAIMS_FULL' : null;
  const cause = outcome.kind === 'moved' ? outcome.error.cause : null;
  // A guardian that has left turns every request away unread.
  return cause instanceof RefusedError && ['WRONG_EPOCH', 'EPOCH_OVER'].includes(cause.code) ? cause.code : null;
}

/** True if every guardian has refused the statement, or q have for a lasting reason. Each guardian that was sent it has an outcome. */
export function isProvenNotDone(
  outcomes: readonly Outcome<unknown>[],
  size: Pick<FederationSize, 'approvalThreshold'>,
): boolean {
  const codes = outcomes.flatMap((outcome) => refusalIn(outcome) ?? []);
  const lasting = codes.filter((code) => LASTING_REASONS.has(code));
  return codes.length === outcomes.length || lasting.length >= size.approvalThreshold;
}

/** Marks the error of a call whose act may still take effect. The error keeps its code, which names the cause. */
export const asPending = <Thrown>(error: Thrown): Thrown =>
  error instanceof ClientError ? Object.assign(error, { isPending: true }) : error;

/** Whether the call that threw this has sent an act that may still take effect. */
export const isPendingError = (error: unknown): boolean => error instanceof ClientError && error.isPending === true;
