// The parts of an estate's record that follow from a claim's snapshot alone.
import {
  correctedApproval,
  countsIn,
  effectiveMatches,
  type EstateItem,
  type EstateRecord,
  findLastDay,
  hasRecordGap,
  memoryOf,
  type SignedBy,
  type Vote,
} from '@wardkeep/protocol/internal';
import { signerOf } from '../../claims/signer-of.js';
import { type BackupSnapshot, type ClaimSnapshot, findApproval } from '../../claims/status/claim-snapshot.js';
import { inheritanceFactsOf, laterChecksOf } from '../../inheritance/inheritance-facts.js';
import { releaseVerdictOf } from '../../claims/status/release-verdict.js';

type Refusal = Exclude<ReturnType<typeof releaseVerdictOf>, { allowed: true }>['code'];

const STATE_BY_REFUSAL: Readonly<Record<Refusal, EstateItem['state']>> = {
  DELAY_NOT_OVER: 'waiting',
  OWNER_NOT_SILENT: 'waiting',
  HELD: 'waiting',
  NOT_APPROVED: 'incomplete',
  EVIDENCE_MISSING: 'incomplete',
  DEATH_UNCHECKED: 'incomplete',
  JOINS_TOO_FEW: 'incomplete',
  NOT_MATCHED: 'unconfirmed',
  EXECUTOR_NOT_NAMED: 'unconfirmed',
  CLAIM_VETOED: 'stopped',
  CLAIM_IS_PRACTICE: 'ended',
  CLAIM_REJECTED: 'ended',
  CLAIM_WITHDRAWN: 'ended',
  CLAIM_EXPIRED: 'ended',
  BACKUP_SUPERSEDED: 'ended',
  BACKUP_NOT_FOUND: 'unknown',
};

/** What this node would answer to a request for a version now. */
export function stateOf(
  snapshot: ClaimSnapshot,
  backup: BackupSnapshot,
  now: number,
): Pick<EstateItem, 'state' | 'opensAt'> {
  const { isIncomplete, isDisputed } = backup;
  const verdict = releaseVerdictOf(snapshot, backup, now);
  if (verdict.allowed) return { state: isIncomplete ? 'unknown' : 'ready', opensAt: null };
  const state = STATE_BY_REFUSAL[verdict.code];
  // A restored node's dates are only lower bounds.
  const opensAt = hasRecordGap(memoryOf(snapshot.membership)) ? null : (verdict.details.at ?? null);
  return { state: state === 'stopped' && isDisputed ? 'disputed' : state, opensAt };
}

export function statusOf({ state }: ClaimSnapshot, now: number): EstateRecord['status'] {
  if (state.isWithdrawn) return 'withdrawn';
  if (state.isRejected === true || state.status === 'rejected') return 'rejected';
  if (state.status === 'expired' || now > state.expiresAt) return 'expired';
  return state.status === 'vetoed' ? 'stopped' : 'approved';
}

/** The death, its evidence and the votes. */
export function findingsOf(snapshot: ClaimSnapshot): Pick<EstateRecord, 'diedOn' | 'evidence' | 'votes'> {
  const { claim, facts, ballots, ballot, membership } = snapshot;
  const signed = ({ by, body }: { by: SignedBy; body: { issuedAt: number } }) => ({
    ...signerOf(by, membership),
    at: body.issuedAt,
  });
  const counts = ({ decision, guardian, statement }: Vote): boolean => {
    const approval = findApproval(snapshot, guardian);
    return (
      decision === 'reject' || (approval !== undefined && correctedApproval(approval, ballots).id === statement.id)
    );
  };
  const votes = facts.votes.map(({ vote }) => vote);
  const matches = [...effectiveMatches(inheritanceFactsOf(facts).matches).values()];
  const ofApprovers = [
    ...votes
      .filter(counts)
      .map(({ statement }) => ({ ...signed(statement), check: statement.body.death?.check ?? null, papers: [] })),
    ...laterChecksOf(snapshot).map(({ confirmation: each }) => ({
      ...signed(each),
      check: each.body.check,
      papers: [],
    })),
    ...matches
      .filter((match) => countsIn(ballot, match) && match.body.seen.length > 0)
      .map((match) => ({
        ...signed(match),
        check: null,
        papers: [...new Set(match.body.seen.map(({ kind }) => kind))],
      })),
  ].filter(({ guardian }) => findApproval(snapshot, guardian) !== undefined);
  const lastDay = findLastDay({ claimId: claim.claim_id, ballots });
  return {
    diedOn: lastDay === null ? null : new Date(lastDay).toISOString().slice(0, 10),
    evidence: ofApprovers.sort(inOrder),
    votes: votes
      .map((vote) => {
        const { decision, method = null, documents, death } = vote.statement.body;
        const diedOn = death?.date ?? null;
        return { ...signed(vote.statement), decision, method, documents: [...documents], diedOn, counts: counts(vote) };
      })
      .sort(inOrder),
  };
}

const inOrder = (a: { at: number; guardian: number }, b: typeof a): number => a.at - b.at || a.guardian - b.guardian;
