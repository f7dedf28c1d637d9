/** When the heirs' certificate for a backup was formed (docs/protocol/inheritance.md). Times are milliseconds since 1970. */
import type { GuardianIndex } from '../../membership/federation-size.js';
import { earliest, latest } from '../../times.js';
import type { HeirsTerms } from '../conditions/heirs-terms.js';
import { tallyBallot, type Ballot, type KnownVote } from '../votes/vote.js';
import type { LaterCheck } from './death-checks.js';
import { effectiveMatches, heirsCertificate, type Match } from './heirs-certificate.js';
import { waitingSince, type Certified } from './waiting.js';

export interface CertificateHistory {
  readonly claimId: string;
  readonly backupId: string;
  /** From `ballotsOf`. */
  readonly ballots: readonly [Ballot<KnownVote>, ...Ballot<KnownVote>[]];
  readonly matches: readonly Match[];
  /** When this node accepted each match, by statement id. Without it, only `certified` statements date the certificate. */
  readonly matchedAt?: ReadonlyMap<string, number>;
  /** From `effectiveLaterChecks`. */
  readonly laterChecks?: readonly LaterCheck[] | undefined;
  /** The `certified` statements for this backup. */
  readonly certified: readonly Certified[];
  readonly terms: HeirsTerms;
  /** The index of the evaluating guardian; null for any other caller. */
  readonly self: GuardianIndex | null;
}

/**
 * Returns the time at which the approvals and matches that still stand first formed a certificate. It is never before a
 * `certified` statement, with which a node warns the owner, and null without one (promise 2).
 *
 * @param epoch - of the votes in the certificate
 */
export function findCertifiedAt(facts: CertificateHistory, epoch: number): number | null {
  const { claimId, ballots, certified, matchedAt } = facts;
  // The certificate may have moved from one config to another, so `certified` statements can cite votes of either.
  const attested = attestedAt(
    facts,
    epoch,
    new Set(ballots.flatMap((each) => [...effectiveApprovalIds(claimId, each)])),
  );
  const first = attestedAt(facts, epoch, new Set(certified.flatMap(({ body }) => body.votes)));
  if (matchedAt === undefined || first === null) return attested;
  const receivedAt = formedAt(facts, (knownAt) => knownAt);
  if (receivedAt === null) return null;
  const here = latest(first, receivedAt);
  if (attested === null || attested >= here) return here;
  // This node received the statements late. The others cannot have had them before they were signed.
  return latest(attested, formedAt(facts, Math.min));
}

/**
 * Guardians of later configs count too: a certificate can become valid after most of its voters have left, for example when an
 * override takes effect.
 */
function attestedAt({ ballots, certified, self }: CertificateHistory, epoch: number, standing: ReadonlySet<string>) {
  const times = ballots
    .filter(({ config }) => config.epoch >= epoch)
    .flatMap(({ config: { guardians, size } }) => {
      // Indexes are never reassigned, so a statement from any epoch is by the same guardian.
      const ofConfig = certified.filter(({ by }) => guardians.some(({ index }) => index === by.index));
      return waitingSince({ certified: ofConfig, standing, size, self }) ?? [];
    });
  return earliest(...times);
}

/** The earliest time from which the certificate has held without a break, counting only approvals that still stand. */
function formedAt(facts: CertificateHistory, timeOf: (knownAt: number, issuedAt: number) => number): number | null {
  const ofVote = ({ vote, knownAt }: KnownVote): number => timeOf(knownAt, vote.statement.body.issuedAt);
  const ofMatch = ({ id, body }: Match): number => timeOf(facts.matchedAt?.get(id) ?? body.issuedAt, body.issuedAt);
  // One guardian's check completes a certificate, so the date that it gives must not move the start of the wait.
  const { laterChecks: checks = [] } = facts;
  const holdsAt = (time: number): boolean => {
    const matches = effectiveMatches(facts.matches.filter((match) => ofMatch(match) <= time));
    const laterChecks = checks.filter(({ knownAt }) => knownAt <= time);
    return facts.ballots.some((ballot) => {
      const votes = ballot.votes.filter((each) => each.vote.decision === 'reject' || ofVote(each) <= time);
      return heirsCertificate({ ...facts, ballot: { ...ballot, votes }, matches, laterChecks }).allowed;
    });
  };
  const changes = new Set([
    ...facts.ballots.flatMap(({ votes }) => votes.map(ofVote)),
    ...facts.matches.map(ofMatch),
    ...checks.map(({ knownAt }) => knownAt),
  ]);
  const times = [...changes].sort((a, b) => a - b);
  return times[times.findLastIndex((time) => !holdsAt(time)) + 1] ?? null;
}

/** The ids of a ballot's effective approvals. */
export function effectiveApprovalIds(claimId: string, ballot: Ballot<KnownVote>): ReadonlySet<string> {
  const { approvals } = tallyBallot(ballot, claimId);
  return new Set([...approvals.values()].map(({ statement }) => statement.id));
}
