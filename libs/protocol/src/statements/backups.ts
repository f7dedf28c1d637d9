/** Statement types of backups (docs/protocol/backups.md). */
import * as z from 'zod';
import { LIMITS } from '../limits.js';
import { defineStatement } from './define.js';
import {
  backupIdField,
  backupVersionField,
  base64urlOf,
  base64urlUpTo,
  digestField,
  envelopeTextField,
  indexField,
  nonceField,
  perGuardian,
  perPath,
  pointField,
  signingKeyField,
  statementIdField,
  timestampField,
} from './fields.js';

/** Public parameters of one path of a backup. */
const pathHeader = z.strictObject({
  /** What opens the path: memorable information, the owner's name, the heirs' phrase, or only the guardians' approval. */
  unlock: z.enum(['memorable', 'name', 'phrase', 'quorum']),
  /** Number of wrong guesses before the path locks. */
  guessLimit: z.int().min(1).max(LIMITS.guessLimitMaximum),
  kdf: z.strictObject({
    name: z.literal('argon2id'),
    /** Argon2id memory, in KiB. */
    memoryKib: z.int().min(1),
    /** Argon2id iterations. */
    passes: z.int().min(1),
    /** Argon2id lanes. */
    parallelism: z.int().min(1),
  }),
  /** Random salt of the path's key derivation. */
  salt: base64urlOf(16),
  normalization: z.literal('memorable-2'),
  /** K = C₀, the public key of the threshold OPRF. */
  oprfKey: pointField,
  /** S₀, the commitment to the release secret s. */
  releaseKey: pointField,
  /** Ed25519 key that proves knowledge of the memorable information. */
  claimKey: signingKeyField,
});
export type PathHeader = z.infer<typeof pathHeader>;

/** The values that a backup's id is derived from. They stay the same in all versions, even if the owner key changes. */
const backupOrigin = z.strictObject({
  /** The backup's first owner key. */
  ownerKey: signingKeyField,
  /** Random, so that one owner key can have several backups. */
  nonce: base64urlOf(16),
});
export type BackupOrigin = z.infer<typeof backupOrigin>;

/** The manifest header. Its hash is in the AEAD associated data of the encrypted key E and the payload C. */
const manifestHeader = z.strictObject({
  /** `wardkeep-2` commits to s with Pedersen commitments, and seals with X-Wing. */
  suite: z.enum(['wardkeep-1', 'wardkeep-2']),
  /** A hash of `origin`. */
  backupId: backupIdField,
  origin: backupOrigin,
  backupVersion: backupVersionField,
  ownerKey: signingKeyField,
  lookupVersion: z.literal(2),
  /** SHA-256(lookupId ‖ nonce). */
  identityDigest: digestField,
  paths: perPath(pathHeader),
});
export type ManifestHeader = z.infer<typeof manifestHeader>;

/**
 * Describes one version of a backup: its header and the digests of its ciphertexts. It stays the same across epochs.
 */
export const manifest = defineStatement('manifest', 'owner', {
  header: manifestHeader,
  /** SHA-256 of the encrypted key E of each path. */
  encryptedKeyDigests: perPath(digestField),
  payload: z.strictObject({
    digest: digestField,
    /** Length of the payload C, in bytes. */
    length: z.int().min(1).max(LIMITS.payloadBytes),
  }),
  /** HMAC-SHA-256 of the three fields above, under each path's manifest key. */
  macs: perPath(base64urlOf(32)),
});

/** The public data of a backup's sharing in one epoch: commitments and shard digests. */
const epochPartShape = {
  manifestId: statementIdField,
  configId: statementIdField,
  paths: perPath(
    z.strictObject({
      /** Feldman commitments to the OPRF key k; t points. */
      oprfCommitments: z.array(pointField).min(1).max(50),
      /** Feldman or Pedersen commitments to the release secret s; t points. */
      releaseCommitments: z.array(pointField).min(1).max(50),
      shardDigests: perGuardian({ digest: digestField }),
    }),
  ),
};
/** The owner publishes the commitments and shard digests of a backup version for the epoch of its enrolment. */
export const epochPart = defineStatement('epoch-part', 'owner', epochPartShape);
/** An epoch part without a signer, as a reshare produces it. The reshare's commit certificate authenticates it. */
export const epochPartFields = z.strictObject(epochPartShape);

const DAY = 86_400;

/** The owner's release conditions for the recovery path. A missing field defaults to the federation's policy. */
const recoveryPolicy = z.strictObject({
  /** Time between certificate and release. */
  delaySeconds: z
    .int()
    .min(0)
    .max(3660 * DAY)
    .optional(),
  /** Number of approvals required. */
  approvals: z.int().min(1).max(50).optional(),
  /** If present, heirs may not use the recovery path. By default they may when the backup has no inheritance path. */
  heirs: z.literal(false).optional(),
});
export type RecoveryPolicy = z.infer<typeof recoveryPolicy>;

/** Documents that an owner may require in addition to proof of death and of the heirs' identity. */
export const HEIR_PAPERS = ['appointment', 'court-order', 'other'] as const;
export type HeirPaper = (typeof HEIR_PAPERS)[number];
/** Maximum number of executors per backup. */
export const MAX_EXECUTORS = 8;

/** The owner's release conditions for the inheritance path (docs/protocol/inheritance.md). */
const inheritancePolicy = z.strictObject({
  /** Time between certificate and release. Defaults to the federation's waiting period. */
  waitingSeconds: z
    .int()
    .min(0)
    .max(365 * DAY)
    .optional(),
  /** Number of approvals required. Defaults to the federation's threshold. */
  approvals: z.int().min(1).max(50).optional(),
  /** The people who may claim. If the list is empty, anyone with the phrase may, unless the policy `namesNobody`. */
  executors: z
    .array(
      z.strictObject({
        /** SHA-256(lookupId ‖ nonce). It stays the same across policies while the person remains an executor. */
        digest: digestField,
        /** Set if the executor is also a guardian. That guardian's vote does not count. */
        guardianIndex: indexField.optional(),
      }),
    )
    .max(MAX_EXECUTORS),
  /** The owner has removed every heir, so only a stand-in may claim. `executors` is then empty. */
  namesNobody: z.literal(true).optional(),
  /** Number of executors who must take part in the claim. */
  together: z.int().min(1).max(MAX_EXECUTORS),
  /** Whether a person appointed by a court or register may replace a named executor. */
  standIn: z.boolean(),
  /** Documents required in addition to proof of death and identity. */
  papers: z.array(z.enum(HEIR_PAPERS)).max(HEIR_PAPERS.length),
  /** Nothing is released before this time. */
  notBefore: timestampField.nullable(),
  /** Required time without any signature by the owner; 0 for none. */
  silenceSeconds: z
    .int()
    .min(0)
    .max(365 * DAY),
});
export type InheritancePolicy = z.infer<typeof inheritancePolicy>;

/** Maximum size of a plan's ciphertext, in bytes. */
const PLAN_BYTES = 24 * 1024;

/**
 * The owner's numbered release conditions for a backup. The highest number applies, but an open claim is held to the
 * strictest policy in force since it opened.
 */
export const policy = defineStatement('policy', 'owner', {
  backupId: backupIdField,
  /** Increases with every change. */
  number: z.int().min(1).max(1_000_000),
  /** The owner was asked which conditions are hers, and these are her answer (docs/protocol/recovery.md). */
  isChoice: z.literal(true).optional(),
  /** It comes with a renewal and counts only from that renewal's commit, so nobody can submit it as a change. */
  needsCommit: z.literal(true).optional(),
  /** A program signed it while its owner may have been absent, so it is no sign of life. */
  isUnattended: z.literal(true).optional(),
  paths: z
    .strictObject({ recovery: recoveryPolicy.optional(), inheritance: inheritancePolicy.optional() })
    .refine((paths) => paths.recovery !== undefined || paths.inheritance !== undefined, {
      error: 'must name at least one path',
    }),
  /** The encrypted plan: contact details, the executors' identities and instructions for guardians. */
  plan: z
    .strictObject({
      /** The ciphertext. */
      content: base64urlUpTo(PLAN_BYTES),
      /** The content key, wrapped with the backup's plan key, which the owner's device and the bundle hold. */
      keyForOwner: base64urlOf(72),
    })
    .nullable(),
  /**
   * SHA-256 of the content key as sealed to each guardian. The sealed keys are attached out of band, so that they can
   * be erased.
   */
  parcelDigests: perGuardian({ digest: digestField }),
});

/**
 * A guardian confirms that it has verified and durably staged its shares of a backup version. One per backup and
 * version.
 */
export const receipt = defineStatement('receipt', 'guardian', {
  backupId: backupIdField,
  backupVersion: backupVersionField,
  manifestId: statementIdField,
  epochPartId: statementIdField,
  policyId: statementIdField,
});

/**
 * The owner makes a staged version the current backup. It contains the guardians' receipts, and anyone may submit it.
 */
export const commit = defineStatement('commit', 'owner', {
  backupId: backupIdField,
  backupVersion: backupVersionField,
  manifestId: statementIdField,
  receipts: z.array(envelopeTextField).min(1).max(50),
  /** Digests of the parcels for guardians that gave no receipt. The other guardians store and deliver those parcels. */
  absentParcels: perGuardian({ digest: digestField }),
  /** A program signed it while its owner may have been absent, so it is no sign of life. */
  isUnattended: z.literal(true).optional(),
});

/** A guardian learned of a version's commit only when its shares were gone. With q of these, the commit is disregarded. */
export const versionDropped = defineStatement('version-dropped', 'guardian', {
  backupId: backupIdField,
  manifestId: statementIdField,
});

/** A guardian gives up a completed renewal that too few hold. With q of these, the version before it opens to new claims. */
export const renewalLost = defineStatement('renewal-lost', 'guardian', {
  backupId: backupIdField,
  manifestId: statementIdField,
});

/**
 * The owner's proof of life. It cancels no claim, but restarts the period of silence that an inheritance policy may
 * require.
 */
export const checkIn = defineStatement('check-in', 'owner', { backupId: backupIdField, nonce: nonceField });

/** The owner closes a backup, which erases nothing. It shuts new claims out after 7 days (30 with an inheritance path). */
export const deletion = defineStatement('deletion', 'owner', { backupId: backupIdField, nonce: nonceField });
