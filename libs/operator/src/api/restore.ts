/** Admin API schemas for restoring a fresh node from an uploaded share file. */
import * as z from 'zod';
import { ageRecipientField, rootFingerprintField, shareFileHeader } from '@wardkeep/protocol/internal';

/** Maximum bytes of the file in one request. With its JSON, a request stays below nginx's default limit of 1 MiB. */
export const RESTORE_PIECE_BYTES = 1_000_000;
/** The node abandons an upload after it has waited this long for the next piece. */
export const RESTORE_IDLE_MS = 120_000;

/** What the browser derives from a rescue sheet for one restore. None of it opens another file. */
export const sheetRestore = z.strictObject({
  /** The age file key of this share file: 16 bytes in base64url. */
  fileKey: z.string().regex(/^[\w-]{21}[AQgw]$/),
  /** The restore fails unless the file's root key has this fingerprint. */
  fingerprint: rootFingerprintField,
  /** The restored node encrypts its copies to this recipient. */
  recipient: ageRecipientField,
});
export type SheetRestore = z.infer<typeof sheetRestore>;

/** POST /admin/v1/setup/restore, with the setup code as the bearer token: starts an upload. */
export const restoreRequest = z.strictObject({
  /** Size of the share file, in bytes. */
  size: z.int().min(0),
  /** Null for an unencrypted file. */
  passphrase: z.string().max(10_000).nullable(),
});
/** `token` is the bearer token of all further requests of this upload. */
export const restoreStartedResponse = z.object({ token: z.string() });

/** PUT /admin/v1/setup/restore: the JSON of a frame whose payload is the next piece. A repeated piece is ignored. */
export const restorePiece = z.strictObject({
  /** Position of the piece in the file, in bytes. */
  offset: z.int().min(0),
});
export type RestorePiece = z.infer<typeof restorePiece>;

const restoreResult = z.object({
  header: shareFileHeader,
  /** Number of backup versions checked. */
  versions: z.int(),
  /** Number of those whose parts fail verification. */
  damaged: z.int(),
});
export type RestoreResult = z.infer<typeof restoreResult>;

/** GET /admin/v1/setup/restore: the progress of a restore. A failed restore responds with its error instead. */
export const restoreStatus = z.object({
  /** Share of the backups that are verified, from 0 to 1; null while the file is being read. */
  checked: z.number().nullable(),
  /** Null until the node runs as the restored guardian. */
  result: restoreResult.nullable(),
});
export type RestoreStatus = z.infer<typeof restoreStatus>;
