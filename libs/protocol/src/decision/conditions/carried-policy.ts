/** Selects and adapts the conditions that a renewal, a recovery or a policy change carries over. */
import type { InheritancePolicy } from '../../statements/backups.js';
import { samePaths, type PerPath } from '../../statements/fields.js';
import { trustedPolicies, type KnownPolicy } from './applicable-policies.js';

/**
 * Returns the policy that a device may sign again for a version: the newest one with the version's paths.
 * A device never signs void or suspect conditions again unasked (promise 1).
 *
 * @param policies - the backup's policies that are neither void nor merely staged
 */
export function findCarriedPolicy<P extends KnownPolicy>(policies: readonly P[], paths: PerPath<unknown>): P | null {
  const fitting = trustedPolicies(policies.filter(({ body }) => samePaths(body.paths, paths)));
  return fitting.toSorted((a, b) => b.body.number - a.body.number || b.body.issuedAt - a.body.issuedAt)[0] ?? null;
}

interface Guardians {
  readonly guardians: readonly { readonly index: number }[];
  readonly size: { readonly approvalThreshold: number };
}

const votersOf = ({ executors }: InheritancePolicy): number[] =>
  executors.flatMap(({ guardianIndex }) => guardianIndex ?? []);

/**
 * Adapts conditions that the owner signed for other guardians, to what `approvalsForHeirs` makes of them now. Conditions
 * that she has not signed before are not lowered, so that validation rejects them if they cannot be met.
 * She can thus renew whichever guardians have left (promise 8).
 *
 * @param signed - her standing policies for heirs
 */
export function fitToGuardians(
  asked: InheritancePolicy,
  signed: readonly InheritancePolicy[],
  { guardians, size }: Guardians,
): InheritancePolicy {
  const voters = votersOf(asked);
  const present = voters.filter((voter) => guardians.some(({ index }) => index === voter));
  const departed = signed.flatMap(votersOf).filter((voter) => !present.includes(voter));
  const isCarried = signed.some(
    (old) => (asked.approvals ?? 0) <= (old.approvals ?? 0) && present.every((voter) => votersOf(old).includes(voter)),
  );
  const mustVote = isCarried && guardians.length - present.length < size.approvalThreshold;
  const unbarred = mustVote ? [...departed, ...present] : departed;
  const executors = asked.executors.map((each) =>
    unbarred.some((index) => index === each.guardianIndex) ? { digest: each.digest } : each,
  );
  if (!isCarried || asked.approvals === undefined) return { ...asked, executors };
  const most = mustVote ? size.approvalThreshold : guardians.length - present.length;
  return { ...asked, executors, approvals: Math.min(asked.approvals, most) };
}
