/**
 * The heirs' certificate: guardians agree that a backup belongs to the deceased and that the claimant is an heir
 * (docs/protocol/inheritance.md).
 */
import type { SealedConfig } from '../../membership/config.js';
import type { GuardianIndex } from '../../membership/federation-size.js';
import type { GuardianStatement } from '../../membership/guardian-statement.js';
import { rejection, type Verdict } from '../../verdict.js';
import type { HeirsTerms } from '../conditions/heirs-terms.js';
import { findQuorumCertificate, type QuorumCertificate } from '../votes/certificate.js';
import { countsIn } from '../votes/cutoff.js';
import { tallyBallot, type Approval, type Ballot, type Vote } from '../votes/vote.js';
import { isMoreThanCopy, type LaterCheck } from './death-checks.js';
import { confirmedNames } from './names.js';

/** A guardian's verified statement of which backups belong to the deceased, and who the heirs are. */
export type Match = GuardianStatement<'match'>;

type MissingCode = 'NOT_MATCHED' | 'EVIDENCE_MISSING' | 'DEATH_UNCHECKED' | 'EXECUTOR_NOT_NAMED' | 'JOINS_TOO_FEW';

/** One config's votes and matches on a claim, for one backup. */
interface CertificateFacts {
  readonly claimId: string;
  readonly backupId: string;
  readonly ballot: Ballot<{ readonly vote: Vote }>;
  /** From {@link effectiveMatches}. */
  readonly matches: ReadonlyMap<GuardianIndex, Match>;
  /** From `effectiveLaterChecks`. */
  readonly laterChecks?: readonly LaterCheck[] | undefined;
  readonly terms: HeirsTerms;
}

/** Proof that enough guardians agree that the owner's conditions are met. */
interface HeirsCertificate {
  readonly certificate: QuorumCertificate;
  /** Whether it relies on a stand-in: a person who is appointed but not named. */
  readonly hasStandIn: boolean;
  /** Digest of the executor that the claimant was identified as; null if not a named executor. */
  readonly heir: string | null;
}

/** Each guardian's match with the highest number, from any epoch. The smaller id breaks a tie, so all nodes agree. */
export function effectiveMatches(matches: readonly Match[]): ReadonlyMap<GuardianIndex, Match> {
  const found = new Map<GuardianIndex, Match>();
  for (const match of matches.toSorted((a, b) => a.body.number - b.body.number || (a.id < b.id ? 1 : -1)))
    found.set(match.by.index, match);
  return found;
}

/** Digests of the deceased's names that q approvals list, leaving aside later confirmations. */
export function agreedNames(ballots: readonly Ballot<{ readonly vote: Vote }>[], claimId: string): ReadonlySet<string> {
  return new Set(confirmedNames({ claimId, ballots, confirmations: [] }).keys());
}

/**
 * Returns the number of approvals that a backup needs in a config, and the guardians that are barred from voting
 * because they are executors. The number is the policy's, but at least q and at most the remaining guardians.
 */
export function approvalsForHeirs(
  { approvals, named }: Pick<HeirsTerms, 'approvals' | 'named'>,
  { size, guardians }: Pick<SealedConfig, 'size' | 'guardians'>,
): { readonly needed: number; readonly barred: ReadonlySet<number> } {
  const executors = named.flatMap(({ guardianIndex }) => guardianIndex ?? []);
  const barred = new Set(guardians.map(({ index }) => index).filter((index) => executors.includes(index)));
  const left = size.guardians - barred.size;
  // A reshare may leave fewer than q others. Barring the executors would then make the backup unrecoverable (promise 7).
  if (left < size.approvalThreshold) return { needed: size.approvalThreshold, barred: new Set() };
  return { needed: Math.min(Math.max(approvals, size.approvalThreshold), left), barred };
}

/**
 * Decides whether one config's guardians have certified a backup for the claimant (promise 1):
 *
 * - enough guardians approve the claim, match the backup and have seen all required documents;
 * - at least one of them verified the death from more than a copy;
 * - if the owner named executors, enough of them take part, including the claimant.
 *
 * @returns the certificate, or a rejection with the details `approvals` and `approvalsNeeded`, or `joined` and
 *   `together`
 */
export function heirsCertificate(facts: CertificateFacts): Verdict<MissingCode, HeirsCertificate> {
  const { claimId, ballot, terms } = facts;
  const { needed, barred } = approvalsForHeirs(terms, ballot.config);
  const { approvals } = tallyBallot(ballot, claimId);
  const matched = [...approvals.values()].flatMap((approval) => matchedApprovalOf(approval, facts, barred));
  const counts = { approvals: matched.length, approvalsNeeded: needed };
  if (matched.length < needed)
    return rejection('NOT_MATCHED', 'too few guardians have matched this backup to the deceased', counts);
  const complete = matched.filter(({ match }) => hasSeen(match, terms));
  if (complete.length < needed) {
    const seenBy = { approvals: complete.length, approvalsNeeded: needed };
    return rejection(
      'EVIDENCE_MISSING',
      'too few guardians have seen all the documents that the owner requires',
      seenBy,
    );
  }
  if (!complete.some(({ approval }) => isMoreThanCopy(approval, facts.laterChecks)))
    return rejection('DEATH_UNCHECKED', 'no guardian has verified the death from more than a copy');
  const persons = personsIn(complete, needed, terms);
  if (terms.asksNamed && !persons.has(claimId))
    return rejection('EXECUTOR_NOT_NAMED', 'too few guardians have identified the claimant as a named executor');
  const namedOnes = new Set([...persons.values()].filter((digest) => digest !== null));
  const standIns = [...persons.values()].filter((digest) => digest === null).length;
  const joined = namedOnes.size + standIns;
  if (terms.asksNamed && joined < terms.together)
    return rejection('JOINS_TOO_FEW', 'fewer heirs have joined than the owner requires', {
      joined,
      together: terms.together,
    });
  const votes = complete.map(({ approval }) => approval);
  // `needed` is never below q, so the certificate exists.
  const certificate = findQuorumCertificate(votes, claimId, ballot.config.size);
  if (certificate === null) throw new Error('q approvals did not form a certificate');
  const hasStandIn = terms.asksNamed && (persons.get(claimId) === null || namedOnes.size < terms.together);
  return { allowed: true, certificate, hasStandIn, heir: persons.get(claimId) ?? null };
}

/** The participants, by claim or join id, who count as a backup's heirs, even if too few have joined for a certificate. */
export function identifiedHeirs(facts: CertificateFacts): string[] {
  const { claimId, ballot, terms } = facts;
  const { needed, barred } = approvalsForHeirs(terms, ballot.config);
  const complete = [...tallyBallot(ballot, claimId).approvals.values()]
    .flatMap((approval) => matchedApprovalOf(approval, facts, barred))
    .filter(({ match }) => hasSeen(match, terms));
  if (complete.length < needed || !complete.some(({ approval }) => isMoreThanCopy(approval, facts.laterChecks)))
    return [];
  return terms.asksNamed ? [...personsIn(complete, needed, terms).keys()] : [claimId];
}

/** An approval whose guardian has also matched the backup. */
interface MatchedApproval {
  readonly approval: Approval;
  readonly match: Match;
  readonly persons: Match['body']['backups'][number]['persons'];
}

function matchedApprovalOf(
  approval: Approval,
  facts: CertificateFacts,
  barred: ReadonlySet<number>,
): readonly MatchedApproval[] {
  const match = facts.matches.get(approval.guardian);
  const backup = match?.body.backups.find(({ backupId }) => backupId === facts.backupId);
  const isCounted = approval.statement.body.death !== undefined && !barred.has(approval.guardian);
  return match === undefined || backup === undefined || !isCounted || !countsIn(facts.ballot, match)
    ? []
    : [{ approval, match, persons: backup.persons }];
}

/** Proof of death and of the heirs' identity is always required. */
export function hasSeen({ body: { seen } }: Match, { papers, isThroughRecovery }: HeirsTerms): boolean {
  const kinds = new Set<string>(seen.map(({ kind }) => kind));
  return (
    ['death', 'identity', ...papers].every((kind) => kinds.has(kind)) && (!isThroughRecovery || isAppointed(kinds))
  );
}

export const isAppointed = (kinds: ReadonlySet<string>): boolean =>
  kinds.has('appointment') || kinds.has('court-order');

/**
 * Returns the participants on whose identity enough guardians agree. A stand-in counts only with proof of appointment.
 * An executor on several devices maps to one digest, and so counts once.
 *
 * @returns the executor's digest, or null for a stand-in, by claim or join id
 */
function personsIn(
  matched: readonly MatchedApproval[],
  needed: number,
  terms: HeirsTerms,
): ReadonlyMap<string, string | null> {
  const named = new Set(terms.named.map(({ digest }) => digest));
  const opinions = new Map<
    string,
    { readonly personId: string; readonly as: string | null; readonly by: Set<number> }
  >();
  for (const { approval, match, persons } of matched) {
    const kinds = new Set<string>(match.body.seen.map(({ kind }) => kind));
    // One participant cannot count as two executors, whatever a guardian signs.
    const byPerson = new Map(persons.map(({ personId, executorDigest }) => [personId, executorDigest]));
    for (const [personId, as] of byPerson) {
      const counts = as === null ? terms.standIn && isAppointed(kinds) : named.has(as);
      if (!counts) continue;
      const key = `${personId}/${as ?? ''}`;
      const entry = opinions.get(key) ?? { personId, as, by: new Set<number>() };
      entry.by.add(approval.guardian);
      opinions.set(key, entry);
    }
  }
  const agreed = [...opinions.values()].filter(({ by }) => by.size >= needed);
  return new Map(agreed.map(({ personId, as }) => [personId, as]));
}
