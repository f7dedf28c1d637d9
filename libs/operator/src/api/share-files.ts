/** Admin API schemas for creating and scheduling share files. */
import * as z from 'zod';
import { FOUNDING_EPOCH, newPassphraseField, type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';
import { checkedDownload } from './copy-evidence.js';
import { passkeyProof } from './operators.js';
import { keySecrets } from './seal.js';

/** Anyone with the file could guess a shorter passphrase, however slow each guess is. */
const MIN_PASSPHRASE_LENGTH = 12;
const passphraseField = newPassphraseField(MIN_PASSPHRASE_LENGTH, 1000);
const downloadIdField = z.string().min(1).max(64);

/** POST /admin/v1/share-file: creates a share file and returns it as the response body. */
export const shareFileRequest = z.strictObject({
  /** An explicit null leaves the file unencrypted. */
  passphrase: passphraseField.nullable(),
  /** The secrets that unseal the node. Unless it has a key file, only the console may omit both this and `passkey`. */
  present: keySecrets.optional(),
  /** A response to POST /admin/v1/step-up/options. */
  passkey: passkeyProof.optional(),
  /** A random id. With one, the file counts as kept only after PUT /admin/v1/share-file/kept or …/checked. */
  downloadId: downloadIdField.optional(),
});
export type ShareFileRequest = z.infer<typeof shareFileRequest>;

/** PUT /admin/v1/share-file/kept: the operator confirms having the downloaded file. */
export const confirmShareFileRequest = z.strictObject({ downloadId: downloadIdField });

const schedule = {
  /** Absolute path of an existing folder on the node's machine. */
  folder: z.string().min(1).max(1000).startsWith('/'),
  everyHours: z
    .int()
    .min(1)
    .max(24 * 90),
  /** Number of files to keep; the oldest are deleted. */
  keep: z.int().min(1).max(1000),
};

/** PUT /admin/v1/share-file/schedule: schedules automatic share files; null turns them off. */
export const shareScheduleRequest = z.strictObject({
  schedule: z.strictObject({ ...schedule, passphrase: passphraseField }).nullable(),
});
export type ShareScheduleRequest = z.infer<typeof shareScheduleRequest>;

/** A node's configuration, for setting up a replacement machine, which has no admin page to show it. */
const nodeSetup = z.object({
  /** Version of the software. */
  software: z.string(),
  /** Whether it runs in the container set-up from `deploy/`. */
  isContainer: z.boolean(),
  publicUrl: z.string(),
  /** Port of the public listener. */
  port: z.int(),
  /** The component that terminates TLS. */
  tls: z.enum(['proxy', 'node', 'none']),
  /** Options for `wardkeep guardian restore`, quoted for a shell. */
  options: z.string(),
  /** Members of `node.json` that have no command-line option. */
  members: z.record(z.string(), z.unknown()),
});
export type NodeSetup = z.infer<typeof nodeSetup>;

/** GET /admin/v1/share-file: the status of this node's share files. */
export const shareFilesResponse = z.object({
  /** The latest share file; null if there is none, or the node was restored from one. */
  last: z
    .object({
      at: timestampField,
      to: z.string().nullable(),
      /** Whether guardians' keys changed since. It then restores no guardian, but t such files still open backups. */
      isOutdated: z.boolean(),
    })
    .nullable(),
  /** Number of backups committed since. */
  since: z.int(),
  /**
   * The latest share file that was downloaded completely, and the number of backups committed since; null if the node
   * knows of none. Scheduled files do not count.
   */
  kept: z.object({ at: timestampField, isOutdated: z.boolean(), since: z.int() }).nullable(),
  /** The download that was last shown again, and is said to be in another building. */
  checked: checkedDownload.nullable(),
  /** When a later download with the current keys was made that has not been shown again. */
  uncheckedAt: timestampField.nullable(),
  schedule: z.object(schedule).nullable(),
  /** The error of the last scheduled run, if it failed. */
  problem: z.string().nullable(),
  setup: nodeSetup,
  /** SHA-256 of the emergency page, in hex; null if the node was installed without it. */
  emergencyDigest: z.string().nullable(),
});
export type ShareFilesResponse = ReadonlyView<z.infer<typeof shareFilesResponse>>;

/** The record of a share file that was written or downloaded. */
export const shareFileNote = z.strictObject({
  /** Time of the snapshot, in milliseconds since the Unix epoch. */
  at: z.int(),
  /** Path of the file; null for a browser download. */
  to: z.string().nullable(),
  /** The epoch of its parts, which are useless after a reshare. Notes from before the first reshare omit it. */
  epoch: z.int().default(FOUNDING_EPOCH),
});
export type ShareFileNote = z.infer<typeof shareFileNote>;
