import { defineProblems } from '../../platform/problem/index.js';

/** Creates an error about a claim, a vote or a release condition. */
export const claimProblem = defineProblems({
  /** A guardian must admit the claim first. */
  ADMISSION_NEEDED: 403,
  /** The claim does not cover this backup. */
  BACKUP_NOT_CLAIMED: 409,
  BACKUP_NOT_FOUND: 404,
  BACKUP_SUPERSEDED: 409,
  /** A checklist file in the node's folder is invalid. */
  CHECKLIST_INVALID: 422,
  /** The claim is already closed. */
  CLAIM_CLOSED: 409,
  /** The claim has expired, entirely or for this backup. */
  CLAIM_EXPIRED: 403,
  /** Nothing is released to a practice claim. */
  CLAIM_IS_PRACTICE: 403,
  /** The node has no claim with this id. */
  CLAIM_NOT_FOUND: 404,
  /** Only an inheritance claim can be joined, matched or held, or have a bounce or further names. */
  CLAIM_NOT_JOINED: 409,
  /** The guardians rejected the claim. */
  CLAIM_REJECTED: 403,
  /** The backup has already been released to this claim. */
  CLAIM_RELEASED: 409,
  /** The owner vetoed the claim. */
  CLAIM_VETOED: 403,
  /** The claimant withdrew the claim. */
  CLAIM_WITHDRAWN: 403,
  /** Too many claims are open. Ask a guardian for an admission code. */
  CLAIMS_FULL: 503,
  /** Guardians met the person alive after that date of death. Reject the claim, or record a namesake or an impostor. */
  DEATH_BEFORE_MEETING: 409,
  /** This death was already reported recently. */
  DEATH_KNOWN: 409,
  /** An approval of an inheritance claim must state how the death was verified. */
  DEATH_NOT_STATED: 422,
  /** The date of death is not after the birth, or is after today. */
  DEATH_DATE_INVALID: 422,
  /** No guardian has verified the death by more than a copy of the certificate. */
  DEATH_UNCHECKED: 403,
  /** The waiting time is not over. */
  DELAY_NOT_OVER: 403,
  /** The document's size or digest differs from the one in the claim. */
  EVIDENCE_DIGEST_MISMATCH: 422,
  /** The node has no capacity for more evidence. */
  EVIDENCE_FULL: 503,
  /** Too few guardians have seen all required documents. */
  EVIDENCE_MISSING: 403,
  /** The claim has no such document, or the node has not received it. */
  EVIDENCE_NOT_FOUND: 404,
  /** The claim already has the maximum number of documents. */
  EVIDENCE_TOO_MUCH: 413,
  /** Too few guardians have matched the claimant to a named heir. */
  EXECUTOR_NOT_NAMED: 403,
  /** Heirs cannot become the owner of a backup. */
  EXECUTOR_NOT_OWNER: 403,
  /** The kit, number, address or member fits no backup under the claimed name. Nothing was signed. */
  GROUND_MISMATCH: 422,
  /** The claimant has stated too many wrong numbers or addresses to this guardian. Other grounds still count. */
  GROUNDS_EXHAUSTED: 409,
  /** A guardian's hold is delaying the release. */
  HELD: 403,
  /** The identity differs from the one that the claim or manifest commits to. */
  IDENTITY_MISMATCH: 422,
  /** The two names may differ only because a machine-readable line truncated one. */
  IDENTITY_TRUNCATED: 422,
  /** The identity or document key that the claimant encrypted to this guardian cannot be decrypted. */
  IDENTITY_UNREADABLE: 409,
  /** The claim already has the maximum number of joined heirs. */
  JOINS_FULL: 409,
  /** Fewer heirs have joined than the owner requires. */
  JOINS_TOO_FEW: 403,
  /** The node is not ready, or its record of this backup or claim is incomplete. */
  NOT_ACTING: 503,
  /** The claim does not have enough approvals. */
  NOT_APPROVED: 403,
  /** Only a guardian that approved the claim can confirm a name, match heirs or override an owner key. */
  NOT_APPROVED_HERE: 409,
  /** Too few guardians have matched the backup to the claimant, or to the deceased. */
  NOT_MATCHED: 403,
  /** The case already has the maximum number of notes. */
  NOTES_FULL: 409,
  /** The owner key has done nothing that an override would undo. */
  NOTHING_TO_OVERRIDE: 409,
  /** No guardian has overridden this owner key under the claim. */
  OVERRIDE_NOT_FOUND: 404,
  /** The claim cannot take over this will now. A claim query gives the reason. */
  WILL_NOT_READY: 403,
  /** The owner has not been inactive for as long as the policy requires. */
  OWNER_NOT_SILENT: 403,
  /** The claim has no pause or rejection with this id. */
  OBJECTION_NOT_FOUND: 404,
  /** The link from a warning is incomplete, or is another guardian's. */
  PAUSE_LINK_INVALID: 403,
  /** The node has stored the pause, but fewer than n − q + 1 guardians have confirmed it. It keeps trying. */
  PAUSE_UNCONFIRMED: 503,
  /** No person with this id has joined the claim. */
  PERSON_NOT_FOUND: 404,
  /** Only guardians can open practice claims. */
  PRACTICE_REFUSED: 403,
  /** The override's `since` date is not valid for this claim. */
  SINCE_INVALID: 422,
  /** The backup had left the claimed name by the override's date, so the override cannot reach it. */
  SINCE_AFTER_RENAMING: 422,
  /** This guardian has rejected the claim, and a rejection is final. */
  VOTE_AFTER_REJECT: 409,
  /** The vouch refers to an unknown vote. */
  VOTE_NOT_FOUND: 404,
});
