/** Overrides in inheritance claims, which void only what the owner key signed after the owner's death. */
import type { GuardianIndex } from '../../membership/federation-size.js';
import type { DeathProof } from '../../statements/claims.js';
import type { Override } from '../votes/veto.js';
import { tallyBallot, type Ballot, type KnownVote } from '../votes/vote.js';

interface OverrideSubject {
  readonly claimId: string;
  readonly backupId: string;
  readonly ownerKey: string;
}

/**
 * Whether an override's `since` is valid. It must not precede the death, because the owner's own actions stand, nor
 * follow the override's signing time. Times are milliseconds since 1970.
 *
 * @param death - from the same guardian's approval
 */
export function isOverrideDateValid(
  { since, issuedAt }: { readonly since: number; readonly issuedAt: number },
  death: Pick<DeathProof, 'date'>,
): boolean {
  return since >= Date.parse(death.date) && since <= issuedAt;
}

/**
 * Returns the time from which an owner key counts as compromised: the q-th earliest `since` among the approving
 * guardians of one config. An additional override can only make it earlier, so one guardian cannot preserve a thief's
 * actions (promise 7).
 *
 * @param overrides - verified; each guardian's latest valid one counts
 * @returns milliseconds since 1970; null with fewer than q overrides
 */
export function overriddenSince(
  overrides: readonly Override[],
  about: OverrideSubject,
  ballot: Ballot<KnownVote>,
): number | null {
  const { approvals } = tallyBallot(ballot, about.claimId);
  const sinceByGuardian = new Map<GuardianIndex, number>();
  const byTime = overrides.toSorted((a, b) => a.statement.body.issuedAt - b.statement.body.issuedAt);
  for (const { guardian, by, statement, ...subject } of byTime) {
    const isAbout =
      by.configId === ballot.config.id &&
      subject.claimId === about.claimId &&
      subject.backupId === about.backupId &&
      subject.ownerKey === about.ownerKey;
    const death = approvals.get(guardian)?.statement.body.death;
    const { since, issuedAt } = statement.body;
    if (!isAbout || death === undefined || since === undefined) continue;
    if (isOverrideDateValid({ since, issuedAt }, death)) sinceByGuardian.set(guardian, since);
  }
  return ballot.config.size.quorumReachedAt(sinceByGuardian.values());
}
