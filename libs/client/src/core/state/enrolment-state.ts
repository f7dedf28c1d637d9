/** Stored form of owner keys, backups and pending enrolments. */
import {
  backupIdField,
  backupVersionField,
  digestField,
  envelopeTextField,
  federationIdField,
  LIMITS,
  perGuardian,
  sealedField,
  SEED_DOUBTS,
  signingKeyField,
  timestampField,
  typedIdentity,
} from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { claimsAskedState } from './answers-state.js';
import { storedBytesField } from './attachment-state.js';
import { contentsState } from './contents-state.js';
import { secretField } from './secret-field.js';

/** An owner key of this device. */
export const ownerState = z.strictObject({
  federationId: federationIdField,
  key: signingKeyField,
  seed: secretField(32),
  /** New backups use the newest key. Null for a recovery's key that is not known to hold an item, which ranks as the oldest. */
  createdAt: timestampField.nullable(),
  /** Set from a question about this key's open claims until the next saving or check-in. */
  claimsAsked: claimsAskedState.optional(),
});
export type StoredOwner = z.output<typeof ownerState>;

/** Identifies a Vultisig vault share in a backup, to tell it from other shares of its vault. */
const vaultShareState = z.strictObject({
  fileName: z.string().max(100),
  /** Public key of the vault; null if the file is encrypted and no password was given. */
  vaultId: z.string().nullable(),
  device: z.string().nullable(),
  /** Digest of the key shares, or of the file if it could not be decrypted. */
  round: z.string(),
});
export type StoredVaultShare = z.output<typeof vaultShareState>;

/**
 * Which of its owner's changes a version has (docs/adr/devices.md). The numbers count changes on this device and follow
 * from no text, so they test none. A missing number is 0.
 */
const changeNumbersState = z.strictObject({
  memorable: z.int().min(0).optional(),
  phrase: z.int().min(0).optional(),
  /** The number of the first phrase among those that this one has replaced. Missing if it has replaced none. */
  firstPhrase: z.int().min(0).optional(),
});
export type ChangeNumbers = z.output<typeof changeNumbersState>;

/** A backup version as its owner signed it. */
const signedVersion = {
  federationId: federationIdField,
  backupId: backupIdField,
  backupVersion: backupVersionField,
  ownerKey: signingKeyField,
  /** The user's name for the backup. */
  label: z.string().max(200),
  /**
   * The name that the version is under (docs/adr/devices.md). Missing unless it was recovered, or enrolled with
   * `remembersName`.
   */
  identity: typedIdentity.optional(),
  manifest: envelopeTextField,
  epochPart: envelopeTextField,
  policy: envelopeTextField,
  /**
   * Labels and check values of the version's contents (docs/adr/versions.md). Missing if another device made it, or
   * if it was stored without them.
   */
  contents: contentsState.optional(),
  /** Missing if the backup has none. */
  vaultShares: z.array(vaultShareState).optional(),
  changeNumbers: changeNumbersState.optional(),
  /** The heirs whom she has set out to remove while the item had its present phrase. */
  formerHeirs: z.array(typedIdentity).optional(),
  /** For a version that is locked by a name: what guardians can match it on, besides her contact. `kit-due` is a kit that she has yet to save. */
  ground: z.enum(['slip', 'kit', 'kit-due']).optional(),
};

/** A committed backup that this device owns. */
export const backupState = z.strictObject({
  ...signedVersion,
  /** Fewer than n receipts means that the backup is under-replicated. */
  receipts: perGuardian({ receipt: envelopeTextField }),
  committedAt: timestampField,
  /** Set if the version was committed unattended: when she last signed an earlier version or policy herself, or 0 if never. */
  attendedAt: timestampField.optional(),
  /** The owner's new name, while she is changing it. */
  newIdentity: typedIdentity.optional(),
  /** A warning address that she wants for this item although her others have a different one. */
  keptMail: z.string().max(254).optional(),
  /** The heirs whom she has removed from another of her items, until she has said that this one keeps them. */
  removedElsewhere: z.array(typedIdentity).optional(),
  /** Time at which a requested deletion takes effect. */
  endsAt: timestampField.optional(),
  /** Set if it was recovered with a doubt. The device then signs neither its secrets nor its conditions again. */
  doubt: z.enum(SEED_DOUBTS).optional(),
  /** Set once she has said that a doubted backup is someone else's. */
  isDisowned: z.literal(true).optional(),
  /** For a will that was taken over unopened: the key that decrypts the former owner key's plan. */
  formerContentKey: secretField(32).optional(),
  /** Between a recovery and the renewal: the plan key in the version's bundle, which is still the former owner key's. */
  bundlePlanKey: secretField(32).optional(),
  /** The owner's recent vetoes, check-ins and deletions that are done, oldest first. */
  recentStatements: z.array(envelopeTextField).optional(),
  /** The policies of renewals that were never committed, until a higher one stands. */
  stagedPolicies: z.array(z.strictObject({ number: z.int().min(1), issuedAt: timestampField })).optional(),
});
export type StoredBackup = z.output<typeof backupState>;

/** A pending enrolment: enough to resume after a crash, but nothing that decrypts the backup. */
export const enrolmentState = z.strictObject({
  ...signedVersion,
  parcels: perGuardian({ parcel: sealedField }),
  /** The plan's key, sealed to each guardian. */
  policyParcels: perGuardian({ sealed: sealedField }),
  payload: storedBytesField(LIMITS.payloadBytes),
  receipts: perGuardian({ receipt: envelopeTextField }),
  /** The signed commit; null until there are enough receipts. */
  commit: envelopeTextField.nullable(),
  /** Lets a slip show that it is for this version's identity. */
  slipSalt: digestField.optional(),
  startedAt: timestampField,
  /** Set once it has failed because a guardian was unreachable. */
  isWaiting: z.literal(true).optional(),
});
export type StoredEnrolment = z.output<typeof enrolmentState>;
