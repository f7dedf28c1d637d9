/** Admission: no evidence can be uploaded until a guardian has let the claim in (docs/protocol/claims.md). */
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { GuardianIndex } from '../membership/federation-size.js';
import { verifyGuardianStatement, type GuardianStatement } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import { ALLOWED, rejection, type Verdict } from '../verdict.js';
import type { Vote } from '../decision/votes/vote.js';

/** A guardian's verified admission of a claim. */
export type Admission = GuardianStatement<'admission'>;

/** @throws ProtocolError as `verifyGuardianStatement`, WRONG_SUBJECT */
export function verifyAdmission(
  text: string,
  expected: { readonly membership: Membership; readonly claimId: string; readonly superseded?: boolean },
): Admission {
  const admission = verifyGuardianStatement(text, 'admission', expected.membership, {
    superseded: expected.superseded,
  });
  if (admission.body.claimId !== expected.claimId)
    throw new ProtocolError('WRONG_SUBJECT', 'admission is for another claim');
  return admission;
}

/**
 * Returns the guardians that have admitted or approved a claim, in any epoch. One is enough. Admission is irrevocable,
 * because uploads may be in flight.
 *
 * @param facts - verified statements on one claim
 */
export function admittersOf(facts: {
  readonly admissions: readonly Admission[];
  readonly votes: readonly Vote[];
}): ReadonlySet<GuardianIndex> {
  const approvals = facts.votes.filter(({ decision }) => decision === 'approve');
  return new Set([...facts.admissions.map(({ by }) => by.index), ...approvals.map(({ guardian }) => guardian)]);
}

export interface NamedEvidence {
  readonly isAdmitted: boolean;
  /** Number of `evidence` statements already accepted for the claim. */
  readonly lists: number;
  /** The digests that they list. */
  readonly named: ReadonlySet<string>;
}

/**
 * Decides whether a node accepts another `evidence` statement. Two are allowed before admission, to announce that
 * documents exist; the files themselves must wait.
 *
 * @param digests - the files that it lists; they may repeat earlier ones, for the guardians of a later epoch
 */
export function evidenceListDecision(
  { isAdmitted, lists, named }: NamedEvidence,
  digests: readonly string[],
): Verdict<'ADMISSION_NEEDED' | 'EVIDENCE_TOO_MUCH'> {
  if (!isAdmitted && lists >= LIMITS.evidenceListsUnadmitted)
    return rejection(
      'ADMISSION_NEEDED',
      'evidence is accepted only after a guardian admits the claim: contact a guardian first',
    );
  if (new Set([...named, ...digests]).size > LIMITS.evidenceFiles)
    return rejection('EVIDENCE_TOO_MUCH', `a claim can have at most ${LIMITS.evidenceFiles} evidence files`);
  return ALLOWED;
}
