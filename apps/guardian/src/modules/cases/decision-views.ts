import type { CaseView } from '@wardkeep/operator';
import {
  correctedApproval,
  type ClaimStatus,
  isFinalClaimStatus,
  type Membership,
  parseEnvelopeOf,
  tallyBallot,
  type Unlock,
} from '@wardkeep/protocol/internal';
import { signerOf } from '../claims/signer-of.js';
import { type ClaimSnapshot, admittingGuardians, findApproval } from '../claims/status/claim-snapshot.js';
import type { StatementRow } from '../statements/statement.repository.js';

/** The stored status once that is final, and otherwise the present one, which may not be stored yet. */
export const shownStatusOf = ({ claim, state }: ClaimSnapshot): ClaimStatus =>
  isFinalClaimStatus(claim.status) ? claim.status : state.status;

/** A released claim can still open other items, until it expires or is rejected. */
export function hasEnded(snapshot: ClaimSnapshot, now: number): boolean {
  const status = shownStatusOf(snapshot);
  const { expiresAt, isRejected = false } = snapshot.state;
  return status === 'released' ? now > expiresAt || isRejected : isFinalClaimStatus(status);
}

/** A guardian's vote in force. A rejection is final, in whichever epoch it was signed. */
export function decisionOf(snapshot: ClaimSnapshot, index: number | undefined): CaseView['ownDecision'] {
  if (index === undefined) return null;
  if (snapshot.facts.votes.some(({ vote }) => vote.guardian === index && vote.decision === 'reject')) return 'reject';
  return findApproval(snapshot, index) === undefined ? null : 'approve';
}

export function voteViews({ claim, facts, ballot, ballots, membership }: ClaimSnapshot): CaseView['votes'] {
  const counted = new Set(
    [ballot, ballots.at(-1) ?? ballot].flatMap((each) => [
      ...each.votes.flatMap(({ vote }) => (vote.decision === 'reject' ? [vote.statement.id] : [])),
      ...[...tallyBallot(each, claim.claim_id).approvals.values()].map((vote) => correctedApproval(vote, ballots).id),
    ]),
  );
  return facts.votes.map(({ vote, knownAt }) => {
    const { body, id, text } = vote.statement;
    const { method = null, documents, reason = null, death, issuedAt } = body;
    const view = {
      id,
      ...signerOf(vote.by, membership),
      decision: vote.decision,
      method,
      documents,
      death: death === undefined ? null : { names: death.names, date: death.date, check: death.check },
      reason,
      issuedAt,
      knownAt,
    };
    return { ...view, counts: counted.has(id), text };
  });
}

/** @param own - This guardian's index. */
export function admissionViews(
  { facts, membership }: ClaimSnapshot,
  own: number | undefined,
): Pick<CaseView, 'admissions' | 'isAdmitted' | 'isAdmittedHere'> {
  const admitters = [...admittingGuardians(facts)];
  return {
    admissions: facts.admissions.map(({ id, by, body }) => ({
      id,
      ...signerOf(by, membership),
      issuedAt: body.issuedAt,
    })),
    isAdmitted: admitters.length > 0,
    isAdmittedHere: admitters.some((index) => index === own),
  };
}

export function overrideViews({ facts, membership }: ClaimSnapshot): CaseView['overrides'] {
  return facts.overrides.map(({ statement, by, backupId, ownerKey }) => {
    const { id, body } = statement;
    const { issuedAt, since } = body;
    return { id, ...signerOf(by, membership), issuedAt, backupId, ownerKey, ...(since !== undefined && { since }) };
  });
}

export function vetoViews(vetoes: readonly StatementRow[]): CaseView['vetoes'] {
  return vetoes.map(({ id, text }) => {
    const { body } = parseEnvelopeOf(text, 'veto');
    return { id, backupId: body.backupId, issuedAt: body.issuedAt };
  });
}

/**
 * When an owner key last vetoed the claim. A veto that an override has lifted is left out, unless the claim failed anyway.
 *
 * @param holds - Whether a veto holds on an item that has not been released.
 */
export function findVetoTime(snapshot: ClaimSnapshot, holds: boolean): number | undefined {
  const { facts, backups } = snapshot;
  const status = shownStatusOf(snapshot);
  const isShown =
    status === 'released' ? backups.some(({ vetoedBy }) => vetoedBy.length > 0) : isFinalClaimStatus(status);
  return holds || isShown ? vetoViews(facts.vetoes).at(-1)?.issuedAt : undefined;
}

export function unlockViews(unlocks: readonly Unlock[], membership: Membership): CaseView['unlocks'] {
  return unlocks.map(({ statement, by, path, limit }) => {
    const { id, body } = statement;
    return { id, ...signerOf(by, membership), issuedAt: body.issuedAt, manifestId: body.manifestId, path, limit };
  });
}
