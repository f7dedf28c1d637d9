/** Statement types common to all claims (docs/protocol/claims.md). */
import * as z from 'zod';
import { LIMITS } from '../limits.js';
import { defineStatement } from './define.js';
import {
  backupIdField,
  digestField,
  lineField,
  nonceField,
  pathField,
  perGuardian,
  sealingKeyField,
  signingKeyField,
  statementIdField,
  timestampField,
} from './fields.js';

/** The facts that a document can prove. */
export const EVIDENCE_KINDS = ['identity', 'death', 'appointment', 'court-order', 'other'] as const;

/** One evidence file. It is encrypted once, and its key is sealed to each guardian. */
export const evidenceItem = z.strictObject({
  /** SHA-256 of the ciphertext. */
  digest: digestField,
  /** Length of the ciphertext, in bytes. */
  size: z.int().min(1).max(LIMITS.evidenceBytes),
  /** Media type of the plaintext. */
  mediaType: z.enum(['application/pdf', 'image/png', 'image/jpeg']),
  /** The fact that the document proves. */
  kind: z.enum(EVIDENCE_KINDS),
});

/**
 * A claimant requests the backups of an identity. Signed by a fresh session key; its id gives the six verification
 * words. The identity is attached, sealed to each guardian and bound by the digests here.
 */
export const claim = defineStatement('claim', 'claimant', {
  /** Whether the claimant claims to be the owner or an heir. */
  kind: z.enum(['recovery', 'inheritance']),
  path: pathField,
  configId: statementIdField,
  /** X25519 session key that releases are sealed to. */
  sealingKey: sealingKeyField,
  /** SHA-256(lookupId ‖ nonce) of the backups' owner. The nonce is fresh for each claim. */
  identityDigest: digestField,
  /** Digests of the owner's other names. Inheritance claims only. */
  otherDigests: z.array(digestField).min(1).max(2).optional(),
  /** Digest of the claimant's identity in an inheritance claim; otherwise null. */
  claimantDigest: digestField.nullable(),
  /** Id of the same heir's earlier inheritance claim, which this one continues from another device. */
  continues: statementIdField.optional(),
  /** SHA-256 of the parcel sealed to each guardian. */
  parcelDigests: perGuardian({ digest: digestField }),
  /** Marks a practice claim for training guardians. Nothing is ever released to it. */
  practice: z.literal(true).optional(),
});

/**
 * A guardian admits a claim, by an admission code or after speaking to the claimant. Guardians then accept its
 * evidence.
 */
export const admission = defineStatement('admission', 'guardian', { claimId: statementIdField });

/**
 * The claimant lists evidence files, which are uploaded once the claim is admitted. Their keys are attached, sealed to
 * each guardian.
 */
export const evidence = defineStatement('evidence', 'claimant', {
  claimId: statementIdField,
  configId: statementIdField,
  items: z.array(evidenceItem).min(1).max(LIMITS.evidenceFiles),
  /** SHA-256 of the keys sealed to each guardian. */
  parcelDigests: perGuardian({ digest: digestField }),
});

/** The claimant permanently withdraws the claim. */
export const withdraw = defineStatement('withdraw', 'claimant', { claimId: statementIdField });

/** The claimant requests the claim's status. */
export const claimQuery = defineStatement('claim-query', 'claimant', { claimId: statementIdField, nonce: nonceField });

export const VOTE_METHODS = ['in-person', 'video', 'known-personally'] as const;

/**
 * Reasons for a rejection. The claimant, and anyone with them, can read the reason, so suspected coercion is reported
 * as `not-convinced`.
 */
export const VOTE_REASONS = [
  'not-reached',
  'papers-differ',
  'words-differ',
  'not-the-person',
  'not-convinced',
  'mistake',
] as const;
/** Maximum length of a reason's free text, in characters. */
export const REASON_CHARACTERS = 200;

/** The reason for a rejection, or for withdrawing an approval. */
export const voteReason = z.strictObject({
  /** The category of the reason. */
  kind: z.enum(VOTE_REASONS),
  /** Free text by the guardian. */
  text: lineField(REASON_CHARACTERS).nullable(),
});
export type VoteReason = z.infer<typeof voteReason>;

/** Ways to verify a death: ask the document's issuer, consult a register, see the original, or see a copy. */
export const DEATH_CHECKS = ['issuer', 'register', 'original', 'copy'] as const;

/** A guardian's findings about the death, included in its approval of an inheritance claim. */
const deathProof = z.strictObject({
  /** The claim's digests of those names of the deceased that the guardian read in the documents. */
  names: z.array(digestField).min(1).max(3),
  /** ISO 8601 calendar date. */
  date: z.iso.date(),
  /** How the guardian verified the death. */
  check: z.enum(DEATH_CHECKS),
  /** The guardian verified the death itself and relied on no one else. */
  independent: z.literal(true),
});
export type DeathProof = z.infer<typeof deathProof>;

/** A guardian approves or rejects a claim, after comparing the documents, the person and the verification words. */
export const vote = defineStatement('vote', 'guardian', {
  claimId: statementIdField,
  configId: statementIdField,
  /** A rejection is final. */
  decision: z.enum(['approve', 'reject']),
  /** How the guardian met the claimant. Optional in a rejection. */
  method: z.enum(VOTE_METHODS).optional(),
  /** The documents checked, such as "passport". */
  documents: z.array(lineField(80)).max(8),
  /** Only in an approval of an inheritance claim. */
  death: deathProof.optional(),
  /** Only in a rejection. */
  reason: voteReason.optional(),
  /** The approval that this one succeeds, if the same key signed it. Without this, two approvals are an equivocation. */
  replaces: statementIdField.optional(),
});

/**
 * What ties a claim to a backup besides identity papers: the owner's kit with the backup's id, the enrolled number or address
 * as the claimant stated it, or the guardian's own knowledge of the member who enrolled it.
 */
export const MATCH_GROUNDS = ['kit', 'contact', 'member'] as const;
export type MatchGround = (typeof MATCH_GROUNDS)[number];

/**
 * A guardian states that a backup locked by a name belongs to the person whom a claim is about, and not to a namesake. It
 * counts for as long as that guardian approves the claim. A guardian may sign one for each ground.
 */
export const backupMatch = defineStatement('backup-match', 'guardian', {
  claimId: statementIdField,
  backupId: backupIdField,
  /** What ties the claim to the backup besides identity papers. */
  ground: z.enum(MATCH_GROUNDS),
  /** From when, by the claimant's word, the owner no longer had her phone. Null if she still has it, and for heirs. */
  lostAt: timestampField.nullable(),
});

/** The owner blocks a claim on one backup. The claim continues for other backups of the same identity. */
export const veto = defineStatement('veto', 'owner', { claimId: statementIdField, backupId: backupIdField });

/**
 * A guardian, after meeting the claimant again, declares an owner key compromised. With q overrides the key loses its
 * rights after a delay.
 */
export const override = defineStatement('override', 'guardian', {
  claimId: statementIdField,
  backupId: backupIdField,
  ownerKey: signingKeyField,
  /**
   * Inheritance claims only: everything that the key signed after this time is void. Never before the date of death.
   */
  since: timestampField.optional(),
});

/**
 * A guardian, after meeting the claimant again, declares that an owner key has been in the wrong hands since a time. With q
 * of these, the key's later acts permit nothing, and after a delay they are void. It succeeds `override`.
 */
export const datedOverride = defineStatement('dated-override', 'guardian', {
  claimId: statementIdField,
  backupId: backupIdField,
  ownerKey: signingKeyField,
  /** What guardians accepted from the key up to this time stands. */
  since: timestampField,
  /** Only a policy that `isChoice` ends the dispute. Absent in stored overrides, under which any later policy does. */
  needsChoice: z.literal(true).optional(),
});

/** A guardian asks to revoke a claim's override of an owner key, on all items. It takes q guardians of one config. */
export const overrideRevocation = defineStatement('override-revocation', 'guardian', {
  claimId: statementIdField,
  ownerKey: signingKeyField,
  /** If present, the override stays, and its date moves forward to this time. */
  since: timestampField.optional(),
});

/** A guardian reaffirms its own vote from an earlier epoch, so that the vote counts in the current config. */
export const vouch = defineStatement('vouch', 'guardian', { claimId: statementIdField, voteId: statementIdField });

/** A guardian reports that someone objects to a claim. The claim's first pause delays its releases and take-overs by a week. */
export const pause = defineStatement('pause', 'guardian', {
  claimId: statementIdField,
  /** Tells apart the links that this guardian mailed about the claim, and names no address. Absent if an operator paused. */
  link: z
    .string()
    .regex(/^[\w-]{8}$/)
    .optional(),
});
