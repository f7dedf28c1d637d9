/** Stored form of this device's claims. */
import {
  attemptField,
  backupIdField,
  CLAIM_STATUSES,
  envelopeTextField,
  evidenceItem,
  federationIdField,
  LIMITS,
  pathField,
  perGuardian,
  pointField,
  sealedField,
  SEED_DOUBTS,
  statementIdField,
  timestampField,
  typedIdentity,
} from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { storedBytesField } from './attachment-state.js';
import { contentsState } from './contents-state.js';
import { secretField } from './secret-field.js';

/** One guess. Stored before any ticket is requested, so that the device reuses the same α after a crash. */
const attemptState = z.strictObject({
  manifestId: statementIdField,
  path: pathField,
  attempt: attemptField,
  alpha: pointField,
  /** Null once erased: with α, it tests the memorable information offline. */
  blind: secretField(32).nullable(),
  status: z.enum(['ticketing', 'wrong', 'right']),
  /** Set once the user has saved the secrets that this guess opened. Its blind is then erased. */
  isSaved: z.literal(true).optional(),
  /** Time of the last status change. Missing in guesses that were stored undated. */
  at: timestampField.optional(),
});
export type StoredAttempt = z.output<typeof attemptState>;

/** A released claim's new owner key. Stored before it is sent, so that the same key is installed after a crash. */
const takeOverState = z.strictObject({
  backupId: backupIdField,
  seed: secretField(32),
  statement: envelopeTextField,
  /** The plan key in the opened bundle. It moves to the backup when the take-over is confirmed. */
  bundlePlanKey: secretField(32).optional(),
  /** The opened version's labels and check values. They move with the plan key. */
  contents: contentsState.optional(),
  /** The doubt about the opened version. The backup gets it when the take-over is confirmed. */
  doubt: z.enum(SEED_DOUBTS).optional(),
  /** With a doubt: until when the claim can open that version again, as guardians last reported. */
  opensUntil: timestampField.optional(),
});

/** An encrypted evidence document. */
const documentState = z.strictObject({
  item: evidenceItem,
  /** The user's name for the document. Never sent. */
  name: z.string().max(200),
  key: secretField(32),
  /** The ciphertext; null once every guardian has it. */
  content: storedBytesField(LIMITS.evidenceBytes).nullable(),
});
export type StoredDocument = z.output<typeof documentState>;

/** A signed list of documents, with their keys sealed to the guardians of one config. */
const evidenceListState = z.strictObject({
  evidence: envelopeTextField,
  parcels: perGuardian({ sealed: sealedField }),
});
export type StoredEvidenceList = z.output<typeof evidenceListState>;

/** The claimant details sent to guardians, kept so that the user can spot a typing error. */
const sentState = z.strictObject({
  /** The owner of the claimed backups. */
  identity: typedIdentity,
  contact: z.string().max(200),
  /** The claimant, if not the owner. */
  heir: typedIdentity.optional(),
  /** Other names of the deceased. */
  otherNames: z.array(typedIdentity).max(2).optional(),
});

/** A claim's secrets. */
const claimKeysState = z.strictObject({
  /** Seeds of the session keys (Ed25519 and X25519). */
  signingSeed: secretField(32),
  sealingSeed: secretField(32),
  /** Lookup id of the claimed identity, needed to renew after the recovery. */
  lookupId: secretField(32),
});

/** A claim that this device has opened. */
export const claimState = z.strictObject({
  federationId: federationIdField,
  claimId: statementIdField,
  claim: envelopeTextField,
  parcels: perGuardian({ sealed: sealedField }),
  /** Null once the recovery is finished and they are erased. */
  keys: claimKeysState.nullable(),
  openedAt: timestampField,
  attempts: z.array(attemptState),
  takeOvers: z.array(takeOverState),
  /** The seed of the new owner key, stored before the first take-over of a will is sent, and the wills stored since. */
  wills: z.strictObject({ seed: secretField(32), stored: z.array(backupIdField) }).optional(),
  /** Set while q guardians confirm that the recovery has brought all her items, although it could open others, such as a deleted one. */
  isRestored: z.literal(true).optional(),
  documents: z.array(documentState),
  evidenceLists: z.array(evidenceListState),
  /** Missing in claims that were stored without a copy of their details. */
  sent: sentState.optional(),
  /** The last status that guardians reported; missing before the first query. */
  status: z.enum(CLAIM_STATUSES).optional(),
});
export type StoredClaim = z.output<typeof claimState>;
/** An inheritance claim that this device has joined. */
export const joinState = z.strictObject({
  federationId: federationIdField,
  claimId: statementIdField,
  join: envelopeTextField,
  parcels: perGuardian({ sealed: sealedField }),
  signingSeed: secretField(32),
  joinedAt: timestampField,
});
export type StoredJoin = z.output<typeof joinState>;
