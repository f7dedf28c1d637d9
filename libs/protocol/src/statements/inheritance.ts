/** Statement types specific to inheritance claims (docs/protocol/inheritance.md). */
import * as z from 'zod';
import { MAX_EXECUTORS } from './backups.js';
import { EVIDENCE_KINDS, MATCH_GROUNDS, REASON_CHARACTERS } from './claims.js';
import { defineStatement } from './define.js';
import { backupIdField, digestField, lineField, perGuardian, statementIdField, timestampField } from './fields.js';

/** Maximum number of people who join a claim, not counting the claimant. */
export const MAX_JOINS = MAX_EXECUTORS;

/**
 * A further executor joins a claim from their own device. Signed by a fresh key; its id gives separate verification
 * words.
 */
export const join = defineStatement('join', 'claimant', {
  claimId: statementIdField,
  configId: statementIdField,
  /** SHA-256(lookupId ‖ nonce) of the person who joins. */
  claimantDigest: digestField,
  /** SHA-256 of the parcel sealed to each guardian. */
  parcelDigests: perGuardian({ digest: digestField }),
});

/** The documents that can link two names of one person. A fixed list, because statements are permanent and must name nobody. */
export const NAME_PROOFS = [
  'marriage-certificate',
  'court-order',
  'name-change-certificate',
  'identity-document',
  'civil-record',
] as const;

/**
 * A guardian confirms a claimed name of the deceased that its approval omitted. It counts for as long as that guardian
 * approves the claim.
 */
export const nameConfirmation = defineStatement('name-confirmation', 'guardian', {
  claimId: statementIdField,
  /** The claim's digest of the name. */
  nameDigest: digestField,
  /** The document that shows it to be a name of the deceased. */
  proof: z.enum([...NAME_PROOFS, ...MATCH_GROUNDS]),
});

/** The checks of a death that are more than a copy. */
export const FULL_DEATH_CHECKS = ['issuer', 'register', 'original'] as const;

/**
 * A guardian whose approval rests on a copy has since verified the same death from more. It counts for as long as that
 * guardian approves the claim.
 */
export const deathConfirmation = defineStatement('death-confirmation', 'guardian', {
  claimId: statementIdField,
  /** How the guardian verified the death: with the certificate's issuer, in a register, or from the original. */
  check: z.enum(FULL_DEATH_CHECKS),
});

export const OTHER_PERSON_FINDINGS = ['namesake', 'impostor'] as const;

/** A guardian finds that a recovery's claimant is not the deceased, so that meeting her does not refute the inheritance claim. */
export const otherPerson = defineStatement('other-person', 'guardian', {
  claimId: statementIdField,
  /** The recovery under the deceased's name. */
  recoveryId: statementIdField,
  /** Whether its claimant has the same name and date of birth, or only posed as the deceased. */
  finding: z.enum(OTHER_PERSON_FINDINGS),
});

/** A document that a guardian has examined, on paper or as uploaded evidence. */
const seenPaper = z.strictObject({
  /** The fact that the document proves. */
  kind: z.enum(EVIDENCE_KINDS),
  /** Digest of the uploaded evidence; null for a paper document. */
  digest: digestField.nullable(),
});

/**
 * Maps a participant of the claim to the named executor that the guardian identified, even if their name has changed.
 */
const matchedPerson = z.strictObject({
  /** Id of the claim (for the claimant) or of a join. */
  personId: statementIdField,
  /** Null for a stand-in: a person who is appointed but not named. */
  executorDigest: digestField.nullable(),
});

/**
 * A guardian states which backups belong to the deceased and which executors the participants are. It follows q
 * approvals, after which nodes look up the backups. Each guardian's highest number counts.
 */
export const match = defineStatement('match', 'guardian', {
  claimId: statementIdField,
  configId: statementIdField,
  /** Increases with each of this guardian's matches for the claim. */
  number: z.int().min(1).max(1000),
  seen: z.array(seenPaper).max(32),
  backups: z
    .array(
      z.strictObject({
        backupId: backupIdField,
        persons: z
          .array(matchedPerson)
          .min(1)
          .max(1 + MAX_JOINS),
      }),
    )
    .max(32),
});

/**
 * A guardian records when its node first saw the heirs' certificate for a backup, so that a node that was offline does
 * not make them wait longer.
 */
export const certified = defineStatement('certified', 'guardian', {
  claimId: statementIdField,
  backupId: backupIdField,
  /** Ids of the votes in the certificate. */
  votes: z.array(statementIdField).min(1).max(50),
  at: timestampField,
});

/** A guardian delays the release of an inheritance claim by 14 days. Each guardian's first hold counts. */
export const hold = defineStatement('hold', 'guardian', {
  claimId: statementIdField,
  /** Free text, visible to all guardians. */
  reason: lineField(REASON_CHARACTERS),
});

/**
 * A guardian reports a death before any claim exists. The identity is attached, sealed to each guardian; only nodes
 * that hold a backup under it act, and they do not reveal that they do.
 */
export const deathNotice = defineStatement('death-notice', 'guardian', {
  configId: statementIdField,
  /** SHA-256(lookupId ‖ nonce) of the deceased. */
  identityDigest: digestField,
  /** SHA-256 of the parcel sealed to each guardian. */
  parcelDigests: perGuardian({ digest: digestField }),
});
