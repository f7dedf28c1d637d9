/** Finds the quorum of an override. Times are milliseconds since 1970. */
import type { Membership } from '../../membership/membership.js';
import { earliest, latest } from '../../times.js';
import { claimRules, overrideEffectiveAt, type ClaimKind } from '../votes/claim-rules.js';
import { overriddenSince } from './override-for-heirs.js';
import { hasOverrideQuorum, type OverriddenKey, type Override } from '../votes/veto.js';
import { tallyBallot, type Ballot, type KnownVote } from '../votes/vote.js';

/** An override and the time at which this node received it. */
export interface KnownOverride extends Override {
  readonly knownAt: number;
}

/** The owner key that an override targets, for one claim and backup. */
export interface OverrideTarget {
  readonly claimId: string;
  readonly kind: ClaimKind;
  readonly backupId: string;
  readonly ownerKey: string;
}

/**
 * Finds q guardians of one config that both approve the claim and have overridden the key. The delay runs from when
 * their quorum was complete, even on a node that learns of it years later (promise 7).
 */
export function findOverrideQuorum(
  ballots: readonly Ballot<KnownVote>[],
  overrides: readonly KnownOverride[],
  about: OverrideTarget,
  membership: Membership,
): OverriddenKey | null {
  const asOf = (time: number, { config, votes }: Ballot<KnownVote>): Pick<OverriddenKey, 'since'> | null => {
    const ballot = {
      config,
      votes: votes.filter(({ vote, knownAt }) => knownAt <= time || vote.decision === 'reject'),
    };
    const signed = overrides.filter(({ by, knownAt }) => by.configId === config.id && knownAt <= time);
    if (claimRules(about.kind).isForHeirs) {
      const since = overriddenSince(signed, about, ballot);
      return since === null ? null : { since };
    }
    const approvers = new Set(tallyBallot(ballot, about.claimId).approvals.keys());
    return hasOverrideQuorum(signed, about, approvers, membership) ? { since: null } : null;
  };
  for (const ballot of ballots) {
    const times = [...overrides, ...ballot.votes].map(({ knownAt }) => knownAt);
    const lastAt = latest(...times);
    if (lastAt === null) continue;
    const found = asOf(lastAt, ballot);
    if (found === null) continue;
    const completedAt = earliest(lastAt, ...times.filter((time) => asOf(time, ballot) !== null));
    return { ...found, effectiveAt: overrideEffectiveAt(completedAt, about.kind) };
  }
  return null;
}
