/** Admin API schemas for copies: the share files that a node sends to its guardian's storage. */
import * as z from 'zod';
import { type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';
import { copyEvidence } from './copy-evidence.js';
import { passkeyProof } from './operators.js';
import { keySecrets } from './seal.js';

const httpsUrl = z
  .url({ protocol: /^https$/ })
  .max(300)
  .regex(/^https:\/\/[^\s\p{C}/?#@\\]+(\/[^\s\p{C}?#\\]*)?$/u, 'must be an https URL without user, query or fragment');
const credential = z
  .string()
  .min(1)
  .max(500)
  .regex(/^\P{C}*$/u, 'must be one line of text');
const isFolderName = (name: string): boolean => /^[\p{L}\p{N}_]([\p{L}\p{N}_. -]*[\p{L}\p{N}_])?$/u.test(name);
/** Empty for the top level. */
const folder = z
  .string()
  .max(100)
  .refine(
    (path) => path === '' || path.split('/').every(isFolderName),
    'must be names of letters, digits, spaces, dots and dashes, with slashes between them',
  );

const s3 = {
  kind: z.literal('s3'),
  endpoint: httpsUrl,
  /** Empty if the provider names none. */
  region: z.string().regex(/^[\w-]{0,40}$/, 'must be letters, digits and dashes'),
  /** The bucket must exist. */
  bucket: z.string().regex(/^[A-Za-z0-9][\w.-]{1,62}$/, 'must be a bucket name'),
  folder,
};
const webdav = { kind: z.literal('webdav'), url: httpsUrl, folder };

/** Storage that the admin app can set. Other kinds go in `node.json`, because rclone's options can run commands. */
export const storageForm = z.discriminatedUnion('kind', [
  z.strictObject({ ...s3, accessKeyId: credential, secretAccessKey: credential }),
  z.strictObject({ ...webdav, user: credential, password: credential }),
]);
export type StorageForm = z.infer<typeof storageForm>;

/** Storage without its credentials. */
export const storageView = z.discriminatedUnion('kind', [
  z.object(s3),
  z.object(webdav),
  z.object({ kind: z.literal('node-file'), path: z.string() }),
]);
export type StorageView = z.infer<typeof storageView>;

/** Names the storage in one line without credentials, for the rescue sheet and the audit trail. */
export function describeStorage(storage: StorageView): string {
  if (storage.kind === 'node-file') return storage.path;
  const parts = storage.kind === 's3' ? [storage.endpoint, storage.bucket] : [storage.url];
  return [...parts.map((part) => part.replace(/\/$/, '')), storage.folder].filter((part) => part !== '').join('/');
}

/** POST /admin/v1/copies/check: writes, reads, lists and deletes a test file. Nothing is saved. */
export const storageCheckRequest = z.strictObject({
  /** Defaults to the storage in use. */
  storage: storageForm.optional(),
});
export type StorageCheckRequest = z.infer<typeof storageCheckRequest>;

/** PUT /admin/v1/copies: sets the rescue sheet, the storage or both. Whichever is left out stays as it is. */
export const copiesRequest = z.strictObject({
  /** The rescue sheet's age recipient, `age1pq1…`. */
  recipient: z.string().min(1).max(2500).optional(),
  storage: storageForm.optional(),
  /** The same proof as for POST /admin/v1/share-file. */
  present: keySecrets.optional(),
  passkey: passkeyProof.optional(),
});
export type CopiesRequest = z.infer<typeof copiesRequest>;

/** The error codes with which sending or listing copies can fail. */
export const COPY_PROBLEMS = [
  'RCLONE_MISSING',
  'STORAGE_UNREACHABLE',
  'STORAGE_REFUSED',
  'STORAGE_NOT_FOUND',
  'STORAGE_BUSY',
  'STORAGE_FULL',
  'STORAGE_SLOW',
  'STORAGE_NOT_MOUNTED',
  'STORAGE_ALTERED',
  'STORAGE_FILE_TOO_LARGE',
  'STORAGE_GRANT_EXPIRED',
  'STORAGE_BUCKET_IN_ENDPOINT',
  'STORAGE_FAILED',
  'COPY_NOT_WRITTEN',
] as const;
export type CopyProblem = (typeof COPY_PROBLEMS)[number];

/** GET /admin/v1/copies. It omits the recipient, because anyone who knows that can write a file that the sheet opens. */
export const copiesResponse = z.object({
  /** The root key's fingerprint, for the rescue sheet. */
  fingerprint: z.string(),
  hasRclone: z.boolean(),
  sheet: z
    .object({
      setAt: timestampField,
      /** After a reshare for theft, the node sends no copy until it has a new sheet. */
      mustBeReplaced: z.boolean(),
      /** The last drill, or else `setAt`. */
      drilledAt: timestampField,
    })
    .nullable(),
  storage: storageView.nullable(),
  /** The copies that were read back, are still listed, and open with the present sheet; the newest first. */
  copies: z.array(
    z.object({
      name: z.string(),
      /** Time of the snapshot. */
      at: timestampField,
      bytes: z.int(),
      /** Whether guardians' keys changed since. */
      isOutdated: z.boolean(),
      /** When the storage last listed it. */
      seenAt: timestampField,
    }),
  ),
  /** Whether a copy was requested and has neither been read back nor failed yet. */
  isCopying: z.boolean(),
  /** Why the last attempt failed. */
  problem: z.object({ code: z.enum(COPY_PROBLEMS), at: timestampField }).nullable(),
  /** Credentials from before a reshare for theft that the storage has not refused. `workedAt` is null until it has accepted them since. */
  exposedLogins: z.array(z.object({ storage: z.string(), workedAt: timestampField.nullable() })),
  ...copyEvidence,
});
export type CopiesResponse = ReadonlyView<z.infer<typeof copiesResponse>>;

/** POST /admin/v1/copies/head: the start of the newest copy, fetched from the storage. */
export const copyHeadResponse = z.object({
  name: z.string(),
  /** The age header, the first chunk and a little more, or all of a shorter file; base64url. */
  head: z.string(),
});
export type CopyHeadResponse = z.infer<typeof copyHeadResponse>;

/** POST /admin/v1/copies/drill: records that the rescue sheet opened a copy. */
export const drillRequest = z.strictObject({
  /** The recipient that the browser derived from the scanned sheet. */
  recipient: z.string().min(1).max(2500),
});
export type DrillRequest = z.infer<typeof drillRequest>;
