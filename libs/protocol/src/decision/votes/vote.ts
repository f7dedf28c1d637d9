/** Verifies and counts guardians' votes on claims (docs/protocol/claims.md). */
import { ProtocolError } from '../../errors.js';
import type { SealedConfig } from '../../membership/config.js';
import type { GuardianIndex } from '../../membership/federation-size.js';
import { findForgottenAt } from '../../membership/forgotten.js';
import { verifyGuardianStatement, type GuardianStatement } from '../../membership/guardian-statement.js';
import type { ChainedConfig, Membership, SignedBy } from '../../membership/membership.js';
import type { Body } from '../../statements/registry.js';
import { latest } from '../../times.js';
import { claimRules } from './claim-rules.js';
import { countsIn, cutoffOf, type Cutoff } from './cutoff.js';

declare const verifiedVote: unique symbol;
interface Voted<D extends 'approve' | 'reject'> {
  readonly [verifiedVote]: true;
  readonly decision: D;
  readonly guardian: GuardianIndex;
  readonly claimId: string;
  readonly by: SignedBy;
  readonly statement: GuardianStatement<'vote'>;
}

/** A guardian's approval of one claim. Only {@link verifyVote} creates one. */
export type Approval = Voted<'approve'>;
/** A guardian's rejection of one claim. Only {@link verifyVote} creates one. */
type Rejection = Voted<'reject'>;
export type Vote = Approval | Rejection;

/** A vote and the time at which this node received it, in milliseconds since 1970. */
export interface KnownVote {
  readonly vote: Vote;
  readonly knownAt: number;
}

/**
 * @param expected - `superseded` is as in `verifyGuardianStatement`
 * @throws ProtocolError as `verifyGuardianStatement`, WRONG_SUBJECT, VOTE_INVALID
 */
export function verifyVote(
  text: string,
  expected: { readonly membership: Membership; readonly claimId: string; readonly superseded?: boolean },
): Vote {
  const statement = verifyGuardianStatement(text, 'vote', expected.membership, { superseded: expected.superseded });
  const { claimId, decision, method, documents, reason, death } = statement.body;
  if (claimId !== expected.claimId) throw new ProtocolError('WRONG_SUBJECT', 'vote is for another claim');
  if (decision === 'approve' && (method === undefined || documents.length === 0)) {
    throw new ProtocolError(
      'VOTE_INVALID',
      'an approval must state how the claimant was met and list at least one document',
    );
  }
  if (decision === 'approve' && reason !== undefined) {
    throw new ProtocolError('VOTE_INVALID', 'only a rejection has a reason');
  }
  if (decision === 'reject' && death !== undefined)
    throw new ProtocolError('VOTE_INVALID', 'only an approval can include proof of death');
  return voteOf(statement);
}

/**
 * Checks that an approval has proof of death exactly if the claim is an inheritance claim, and that the proof uses the
 * claim's names.
 *
 * @throws ProtocolError VOTE_INVALID
 */
export function requireDeathProof({ decision, statement }: Vote, claim: Body<'claim'>): void {
  if (decision === 'reject') return;
  const { death } = statement.body;
  if ((death !== undefined) !== claimRules(claim.kind).isForHeirs)
    throw new ProtocolError(
      'VOTE_INVALID',
      `an approval must include proof of death exactly if the claim is for inheritance, got kind ${claim.kind}`,
    );
  const names = new Set([claim.identityDigest, ...(claim.otherDigests ?? [])]);
  if (
    death?.names.some((name) => !names.has(name)) === true ||
    new Set(death?.names).size !== (death?.names.length ?? 0)
  )
    throw new ProtocolError('VOTE_INVALID', 'proof of death must use the names in the claim, each at most once');
}

export function voteOf(statement: GuardianStatement<'vote'>): Vote {
  const { claimId, decision } = statement.body;
  const { by } = statement;
  return { decision, guardian: by.index, claimId, by, statement } as unknown as Vote;
}

/** A guardian's reaffirmation of its own vote from an earlier epoch. */
export type Vouch = GuardianStatement<'vouch'>;

/** @throws ProtocolError as `verifyGuardianStatement` */
export function verifyVouch(
  text: string,
  membership: Membership,
  expected: { readonly superseded?: boolean } = {},
): Vouch {
  return verifyGuardianStatement(text, 'vouch', membership, { superseded: expected.superseded });
}

/** The votes on a claim that count in one config, and so can form a quorum. Unrelated to a reshare's ballots. */
export interface Ballot<V> {
  readonly config: SealedConfig;
  readonly votes: readonly V[];
  /** No match or confirmation from before this counts with these votes. */
  readonly since?: Cutoff | undefined;
}

/** A vouch and, on a node, the time at which it was received, in milliseconds since 1970. */
export interface KnownVouch {
  readonly vouch: Vouch;
  readonly knownAt?: number;
}

/**
 * Assigns votes to the configs in which they count, so that a reshare loses no claim (promise 7).
 *
 * A vote counts in its own config, and in each later config in which its signer has vouched for it. In the current
 * config, the vouch must be signed with the guardian's current key. A quorum reached in an earlier config stays valid
 * unless one of its guardians later rejects the claim. No vouch carries an approval past a ballot's {@link Cutoff}.
 *
 * @param votes - verified, on one claim. A vouched vote is dated no earlier than its vouch, so that a delay cannot
 *   start before its quorum exists
 * @param vouches - verified, on the same claim, in order of arrival
 * @param forgottenAt - null to keep the approvals that a restart of all waits has voided
 * @returns one ballot per config, oldest first; the last is the current config's
 */
export function ballotsOf<V extends { readonly vote: Vote; readonly knownAt?: number }>(
  votes: readonly V[],
  vouches: readonly KnownVouch[],
  membership: Membership,
  forgottenAt = findForgottenAt(membership),
): readonly [Ballot<V>, ...Ballot<V>[]] {
  const vouchedAt = new Map<string, number | undefined>();
  for (const { vouch, knownAt } of vouches) {
    const { by, body } = vouch;
    const key = vouchKey(by.configId, by.index, body.voteId);
    const isFormer = by.configId === membership.current.id && !membership.countsNow(by);
    if (!isFormer && !vouchedAt.has(key)) vouchedAt.set(key, knownAt);
  }
  const isWithdrawn = ({ decision, guardian, by }: Vote): boolean =>
    decision === 'approve' &&
    votes.some(({ vote }) => vote.decision === 'reject' && vote.guardian === guardian && vote.by.epoch > by.epoch);
  const countedIn = (config: SealedConfig, each: V): V[] => {
    const { vote, knownAt } = each;
    if (vote.by.configId === config.id) return [each];
    const key = vouchKey(config.id, vote.guardian, vote.statement.id);
    if (!vouchedAt.has(key)) return [];
    return [knownAt === undefined ? each : { ...each, knownAt: latest(knownAt, vouchedAt.get(key)) }];
  };
  const effective = votes.filter(({ vote }) => !isWithdrawn(vote));
  const ballotIn = ({ config }: ChainedConfig): Ballot<V> => {
    const since = cutoffOf(config, membership.chain, forgottenAt);
    const recent = effective.filter(({ vote }) => vote.decision === 'reject' || countsIn({ since }, vote.statement));
    return { config, since, votes: recent.flatMap((each) => countedIn(config, each)) };
  };
  const [founding, ...later] = membership.chain;
  return [ballotIn(founding), ...later.map(ballotIn)];
}

const vouchKey = (configId: string, guardian: number, voteId: string): string => `${configId}/${guardian}/${voteId}`;

/** The effective approvals and rejections of a claim. A guardian that has ever rejected counts as rejecting. */
export interface Tally {
  readonly approvals: ReadonlyMap<GuardianIndex, Approval>;
  readonly rejecters: ReadonlySet<GuardianIndex>;
}

/**
 * Counts verified votes by distinct guardian, ignoring those on other claims (promise 1). A rejection cancels its
 * signer's approval in either order, so all nodes with the same votes get the same tally.
 */
export function tallyVotes(votes: readonly Vote[], claimId: string): Tally {
  const relevant = votes.filter((vote) => vote.claimId === claimId);
  const rejecters = new Set(relevant.filter((vote) => vote.decision === 'reject').map((vote) => vote.guardian));
  const approvals = new Map<GuardianIndex, Approval>();
  for (const vote of relevant) {
    if (vote.decision === 'approve' && !rejecters.has(vote.guardian) && !approvals.has(vote.guardian)) {
      approvals.set(vote.guardian, vote);
    }
  }
  return { approvals, rejecters };
}

export function tallyBallot({ votes }: Pick<Ballot<{ readonly vote: Vote }>, 'votes'>, claimId: string): Tally {
  return tallyVotes(
    votes.map(({ vote }) => vote),
    claimId,
  );
}

/** A guardian's rejection, else its last approval, else null. `votes`: verified, one claim, in arrival order. */
export function findEffectiveVote(votes: readonly Vote[], guardian: number): Vote | null {
  const own = votes.filter((vote) => vote.guardian === guardian);
  return own.find((vote) => vote.decision === 'reject') ?? own.at(-1) ?? null;
}
