/** Admin API schemas for operators' actions on cases: decisions, notes, admission codes and practice claims. */
import * as z from 'zod';
import {
  backupIdField,
  base64urlUpTo,
  DEATH_CHECKS,
  FULL_DEATH_CHECKS,
  hold,
  isReservedNote,
  LIMITS,
  lineField,
  match,
  MATCH_GROUNDS,
  NAME_PROOFS,
  OTHER_PERSON_FINDINGS,
  pathField,
  type ReadonlyView,
  signingKeyField,
  statementIdField,
  timestampField,
  typedIdentity,
  VOTE_METHODS,
  voteReason,
} from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';

const MAX_DOCUMENTS = 8;
const documents = z.array(lineField(80)).max(MAX_DOCUMENTS);
const method = z.enum(VOTE_METHODS);

/** A document, or the kind of a ground in the request's `match`. A second meeting repeats the ground of the approval. */
const nameProof = z.enum([...NAME_PROOFS, ...MATCH_GROUNDS]);

/** A name that the claimant had before, and what links it to the present one. */
const formerName = z.strictObject({ identity: typedIdentity, proof: nameProof });

/** Whether a name is proven by one of the request's grounds, which the node checks, instead of by a document. */
export const isGround = (proof: string | undefined): boolean => MATCH_GROUNDS.some((ground) => ground === proof);

const hasItsGround = (proof: string | undefined, given: BackupMatchRequest | undefined): boolean =>
  !isGround(proof) || given?.grounds.some(({ kind }) => kind === proof) === true;
const LACKS_GROUND = { path: ['match'], error: 'must have the ground that proves the name' };

/** The documents that can show that a date of birth was corrected. */
export const BIRTH_DATE_PROOFS = ['court-order', 'civil-record', 'identity-document'] as const;

/** The date of birth on the claimant's earlier papers, and the document that corrects it. A name's proof does not cover it. */
const formerBirthDate = z.strictObject({
  dateOfBirth: typedIdentity.shape.dateOfBirth,
  proof: z.enum(BIRTH_DATE_PROOFS),
});

/** What a guardian signs as the document if she knows the claimant personally and saw none. */
export const NO_DOCUMENT = 'none';

interface Checked {
  readonly documents: readonly string[];
  readonly formerName?: { readonly proof: string } | undefined;
  readonly formerBirthDate?: { readonly proof: string } | undefined;
}

/** The documents of an approval as they are signed: those seen, then the kind of proof of each correction. */
export const signedDocuments = (checked: Checked): string[] => [
  ...checked.documents,
  ...(checked.formerName === undefined ? [] : [`former name: ${checked.formerName.proof}`]),
  ...(checked.formerBirthDate === undefined ? [] : [`former date of birth: ${checked.formerBirthDate.proof}`]),
];

/** `given-up` keeps an overridden key locked out, so a guardian must choose it: no note can stand for it. */
const chosenReason = z.discriminatedUnion('kind', [
  voteReason.refine(({ text }) => !isReservedNote(text), {
    path: ['text'],
    error: 'is the wording of a fixed reason: choose that reason, or use your own words',
  }),
  z.strictObject({ kind: z.literal('given-up') }),
]);

/** One thing besides papers that ties the claim to a backup that is locked by a name. The node checks the first two. */
const ground = z.discriminatedUnion('kind', [
  /** The kit's code as scanned, or the backup's id as printed on it. */
  z.strictObject({ kind: z.literal('kit'), code: z.string().min(1).max(8192) }),
  /** The number or address that the claimant says was enrolled. It matches every backup that has it. */
  z.strictObject({ kind: z.literal('contact'), stated: lineField(200) }),
  /** The guardian knows her as the member who enrolled this backup. */
  z.strictObject({ kind: z.literal('member'), backupId: backupIdField }),
]);

/** POST /admin/v1/cases/:claimId/backup-match: a match that did not come with this guardian's approval. */
export const backupMatchRequest = z.strictObject({
  grounds: z.array(ground).min(1).max(8),
  /** The first moment at which the owner may no longer have had her phone. Null if she still has it, and for heirs. */
  lostAt: timestampField.nullable(),
});
export type BackupMatchRequest = z.infer<typeof backupMatchRequest>;

/** POST /admin/v1/cases/:claimId/vote. An approval includes the identity as the operator read it from the documents. */
export const voteRequest = z.discriminatedUnion('decision', [
  z
    .strictObject({
      decision: z.literal('approve'),
      /** The claimant's identity. */
      identity: typedIdentity,
      formerName: formerName.optional(),
      formerBirthDate: formerBirthDate.optional(),
      method,
      documents: documents.min(1),
      /**
       * Matches backups that are locked by a name. If a ground fits none, the approval is not signed either, except
       * for heirs before q approvals, when the answer must not show what the deceased had enrolled.
       */
      match: backupMatchRequest.optional(),
      /** Inheritance claims only: the names of the deceased from the documents, and how the death was verified. */
      death: z
        .strictObject({
          names: z.array(typedIdentity).min(1).max(3),
          date: z.iso.date(),
          check: z.enum(DEATH_CHECKS),
          independent: z.literal(true),
        })
        .optional(),
    })
    .refine((vote) => hasItsGround(vote.formerName?.proof, vote.match), LACKS_GROUND)
    .refine((vote) => signedDocuments(vote).length <= MAX_DOCUMENTS, {
      path: ['documents'],
      error: `at most ${String(MAX_DOCUMENTS)} documents, including the proof of each correction`,
    }),
  z.strictObject({
    decision: z.literal('reject'),
    reason: chosenReason.optional(),
    /** Set if the guardian met the claimant. */
    method: method.optional(),
    documents: documents.default([]),
  }),
]);
export type VoteRequest = z.infer<typeof voteRequest>;

/** POST /admin/v1/cases/:claimId/name-confirmation: a further name of the deceased, as read from a document or on a ground. */
export const nameConfirmationRequest = z
  .strictObject({ identity: typedIdentity, proof: nameProof, match: backupMatchRequest.optional() })
  .refine((request) => hasItsGround(request.proof, request.match), LACKS_GROUND);
export type NameConfirmationRequest = z.infer<typeof nameConfirmationRequest>;

/** POST /admin/v1/cases/:claimId/death-confirmation: how the guardian has verified the death since it saw a copy. */
export const deathConfirmationRequest = z.strictObject({
  check: z.enum(FULL_DEATH_CHECKS),
  independent: z.literal(true),
});
export type DeathConfirmationRequest = z.infer<typeof deathConfirmationRequest>;

/** POST /admin/v1/cases/:claimId/other-person: one of the case's `contradictions` is about somebody else. */
export const otherPersonRequest = z.strictObject({
  otherClaimId: statementIdField,
  finding: z.enum(OTHER_PERSON_FINDINGS),
});
export type OtherPersonRequest = z.infer<typeof otherPersonRequest>;

/** POST /admin/v1/cases/:claimId/match: states which backups belong to the deceased, and who the heirs are. */
export const matchRequest = z.strictObject({
  seen: match.shape.seen,
  backups: match.shape.backups,
});
export type MatchRequest = z.infer<typeof matchRequest>;

/** POST /admin/v1/cases/:claimId/hold: delays the release by two weeks. */
export const holdRequest = z.strictObject({ reason: hold.shape.reason });
export type HoldRequest = z.infer<typeof holdRequest>;

/** POST /admin/v1/cases/:claimId/bounce: records that mail to a backup's owner bounced, which restores the longer wait. */
export const bounceRequest = z.strictObject({ backupId: backupIdField });
export type BounceRequest = z.infer<typeof bounceRequest>;

/** POST /admin/v1/cases/:claimId/override, after the guardian met the claimant again. */
export const overrideRequest = z.strictObject({
  backupId: backupIdField,
  identity: typedIdentity,
  formerName: formerName.optional(),
  formerBirthDate: formerBirthDate.optional(),
  method,
  documents: documents.min(1),
  /**
   * The time from which someone else could have used the owner key. A recovery requires it (`SINCE_INVALID`). For
   * heirs it defaults to the day of death.
   */
  since: timestampField.optional(),
  /** The key whose acts the operator reviewed. Defaults to the key that blocks the claim. */
  ownerKey: signingKeyField.optional(),
  /** Inheritance claims only: the recovery whose override supplies the key and the date. */
  adopts: statementIdField.optional(),
});
export type OverrideRequest = z.infer<typeof overrideRequest>;

/** POST /admin/v1/cases/:claimId/override-revocation */
export const overrideRevocationRequest = z.strictObject({
  /** Defaults to every key that is overridden under the claim. */
  ownerKey: signingKeyField.optional(),
  /** Keeps the override, and moves its date to this later time. */
  since: timestampField.optional(),
});
export type OverrideRevocationRequest = z.infer<typeof overrideRevocationRequest>;

/** POST /admin/v1/cases/:claimId/will-match, after the guardian met a recovery's claimant again. */
export const willMatchRequest = overrideRequest.omit({ since: true, ownerKey: true, adopts: true });
export type WillMatchRequest = z.infer<typeof willMatchRequest>;

/** POST /admin/v1/cases/:claimId/unlock */
export const unlockRequest = z.strictObject({
  manifestId: statementIdField,
  path: pathField.default('recovery'),
  /** The absolute limit, excluding successful attempts. */
  limit: z.int().min(1).max(LIMITS.guessLimitMaximum),
});
export type UnlockRequest = z.infer<typeof unlockRequest>;
export const unlockResponse = z.object({ id: idText, limit: z.int() });

/** Maximum length of a note, and maximum number of notes per case. */
export const CASE_NOTES = Object.freeze({ characters: 2000, most: 50 });
/** POST /admin/v1/cases/:claimId/notes */
export const caseNoteRequest = z.strictObject({ text: z.string().trim().min(1).max(CASE_NOTES.characters) });
export type CaseNoteRequest = z.infer<typeof caseNoteRequest>;
export const noteIdParam = base64urlUpTo(16);

/** POST /admin/v1/admission-codes */
export const admissionCodeResponse = z.object({ code: z.string(), expiresAt: timestampField });

/** POST /admin/v1/practice: opens a practice claim under an invented identity. */
export const practiceRequest = z.strictObject({ identity: typedIdentity });
export type PracticeRequest = z.infer<typeof practiceRequest>;
export const practiceResponse = z.object({ claimId: idText, words: z.array(z.string()) });
export type PracticeResponse = ReadonlyView<z.infer<typeof practiceResponse>>;

/** POST /admin/v1/cases/:claimId/date-of-death: corrects the date in this guardian's approval. */
export const dateOfDeathRequest = z.strictObject({ date: z.iso.date() });
export type DateOfDeathRequest = z.infer<typeof dateOfDeathRequest>;
