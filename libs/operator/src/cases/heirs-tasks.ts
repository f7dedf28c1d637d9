/** What one guardian can do for a backup that lacks the heirs' certificate, or a name that is not searched. */
import {
  agreedNames,
  approvalsForHeirs,
  countsIn,
  effectiveMatches,
  hasSeen,
  type HeirsTerms,
  isAppointed,
  isMoreThanCopy,
  type Match,
  tallyBallot,
} from '@wardkeep/protocol/internal';
import type { CaseBackupFacts, CaseFacts } from './case-facts.js';
import type { CaseTask, TaskTopic } from './case-task.js';

type Task = TaskTopic & Pick<CaseTask, 'occasion'>;

const personsIn = ({ body }: Match, backupId: string) => body.backups.find((one) => one.backupId === backupId)?.persons;

/** A name may be unprovable, so it is a task only if nothing was found without it, or another guardian has seen a proof. */
export function nameTasks({ names = [], backups, ballots, claimId, self, ownDecision }: CaseFacts): CaseTask[] {
  const wanted = names.filter(
    ({ searchedSince, confirmedBy, hasLapsed = false }) =>
      searchedSince === null && (backups.length === 0 || confirmedBy.length > 0 || hasLapsed),
  );
  if (ownDecision === 'approve')
    return wanted
      .filter(({ confirmedBy }) => confirmedBy.every((index) => index !== self))
      .map(({ digest }) => ({ kind: 'confirm-name', backupIds: [], occasion: digest }));
  // Only approvers can confirm a name, and a reshare may have left too few.
  const ballot = ballots.at(-1) ?? ballots[0];
  const hasEnough = ballot.config.size.hasApprovalQuorum(tallyBallot(ballot, claimId).approvals.keys());
  return wanted.length === 0 || hasEnough ? [] : [{ kind: 'vote', backupIds: [], occasion: 'more' }];
}

export function findHeirsTask(facts: CaseFacts, backup: CaseBackupFacts, terms: HeirsTerms): Task | null {
  const { self, ballots, claimId } = facts;
  const ballot = ballots.at(-1) ?? ballots[0];
  const { needed, barred } = approvalsForHeirs(terms, ballot.config);
  if (self === null || barred.has(self)) return null;
  const matches = [...effectiveMatches(facts.matches).values()];
  const declined = matches.filter((match) => personsIn(match, backup.backupId) === undefined);
  const willing = [...tallyBallot(ballot, claimId).approvals.values()].filter(
    ({ guardian }) => !barred.has(guardian) && !declined.some(({ by }) => by.index === guardian),
  );
  const byCopy = willing.filter((approval) => !isMoreThanCopy(approval, facts.laterChecks));
  const hasOnlyCopies = willing.length > 0 && byCopy.length === willing.length;
  if (facts.ownDecision === 'approve') {
    const own = matches.find(({ by }) => by.index === self);
    if (own === undefined || (!countsIn(ballot, own) && !declined.includes(own)))
      return { kind: 'match', occasion: '' };
    // An approver that saw the original may never match.
    const isUnchecked = hasOnlyCopies || backup.state.heirs?.refusal?.code === 'DEATH_UNCHECKED';
    const canHelp = isUnchecked && byCopy.some(({ guardian }) => guardian === self);
    return (
      findRepeat(facts, backup, terms, own, matches) ?? (canHelp ? { kind: 'check-death', occasion: 'later' } : null)
    );
  }
  // Everyone who has looked at it takes it for a namesake's, so it is no reason to call in more guardians.
  if (matches.length > 0 && declined.length === matches.length) return null;
  if (hasOnlyCopies) return { kind: 'check-death', occasion: '' };
  return willing.length < needed ? { kind: 'vote', occasion: 'more' } : null;
}

/** Asks for a new match if something has changed since this guardian's last one, or that one lacks a document. */
function findRepeat(
  facts: CaseFacts,
  { backupId, heldSince }: CaseBackupFacts,
  terms: HeirsTerms,
  own: Match,
  matches: readonly Match[],
): Task | null {
  const signedAt = own.body.issuedAt;
  const again = { kind: 'rematch', occasion: own.id } as const;
  // Clamped, so that a guardian with a fast clock cannot keep the task open whatever this one signs.
  const later = matches.filter(({ body }) => body.issuedAt > signedAt && body.issuedAt <= facts.now);
  const matchedLater = later.flatMap((match) => personsIn(match, backupId) ?? []);
  const persons = personsIn(own, backupId);
  const joined = terms.asksNamed ? facts.joins.filter(({ knownAt }) => knownAt > signedAt).map(({ id }) => id) : [];
  // A match omits a backup that names no participant, and whoever has joined since may be its beneficiary.
  if (persons === undefined)
    return heldSince > signedAt || matchedLater.length + joined.length > 0 || hasNewName(facts, signedAt)
      ? again
      : null;
  if (terms.asksNamed) {
    const newcomers = [...joined, ...matchedLater.map(({ personId }) => personId)];
    if (newcomers.some((id) => !persons.some(({ personId }) => personId === id))) return again;
  }
  const hasStandIn = terms.asksNamed && terms.standIn && persons.some(({ executorDigest }) => executorDigest === null);
  const lacksAppointment = hasStandIn && !isAppointed(new Set(own.body.seen.map(({ kind }) => kind)));
  return !hasSeen(own, terms) || lacksAppointment ? { kind: 'documents', occasion: '' } : null;
}

/** Whether guardians have since confirmed another name of the deceased, under which further backups may have been found. */
function hasNewName({ ballots, claimId, names = [] }: CaseFacts, since: number): boolean {
  if (names.some(({ searchedSince }) => (searchedSince ?? 0) > since)) return true;
  const before = ballots.map(({ config, votes }) => ({
    config,
    votes: votes.filter(({ knownAt }) => knownAt <= since),
  }));
  return agreedNames(ballots, claimId).size > agreedNames(before, claimId).size;
}
