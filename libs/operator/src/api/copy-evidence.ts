/** Admin API schemas for what makes a download or a stored copy count, or stop counting (docs/protocol/share-files.md). */
import * as z from 'zod';
import { type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';

const digestField = z.string().regex(/^[0-9a-f]{64}$/, 'must be a SHA-256 digest in lower-case hex');

/** PUT /admin/v1/share-file/checked: counts a download that was made with a `downloadId`, in place of any other. */
export const checkDownloadRequest = z.strictObject({
  /** Of the whole file, as read from where it is kept. */
  digest: digestField,
  /** Of its first 512 bytes. */
  startDigest: digestField,
  /** The guardian's word that the file is kept in another building than the node. */
  isInAnotherBuilding: z.literal(true),
});
export type CheckDownloadRequest = z.infer<typeof checkDownloadRequest>;

export const checkedDownload = z.object({
  /** Time of the snapshot. */
  at: timestampField,
  /** When it was last shown. The node has not seen it since. */
  checkedAt: timestampField,
  /** Whether guardians' keys changed since. It then no longer counts. */
  isOutdated: z.boolean(),
  /** It holds everything saved before this time. Null if it is outdated, or not known to be complete for any date. */
  upTo: timestampField.nullable(),
});
export type CheckedDownload = ReadonlyView<z.infer<typeof checkedDownload>>;

/**
 * Why stored copies do not count until a drill passes. `unopened`: the present sheet did not open a copy, or the storage
 * did not return it. `wrong-sheet`: another sheet was scanned. The guardian reports the other two herself.
 */
export const COPY_DOUBTS = ['sheet-lost', 'locked-out', 'unopened', 'wrong-sheet'] as const;
export type CopyDoubt = (typeof COPY_DOUBTS)[number];

/** POST /admin/v1/copies/failed-drill. */
export const failedDrillRequest = z.discriminatedUnion('reason', [
  z.strictObject({ reason: z.enum(['sheet-lost', 'locked-out']) }),
  z.strictObject({
    reason: z.literal('unopened'),
    /** As POST /admin/v1/copies/head gave it. */
    name: z.string().min(1).max(200),
    /** The recipient that the browser derived from the scanned sheet. */
    recipient: z.string().min(1).max(2500),
  }),
]);
export type FailedDrillRequest = z.infer<typeof failedDrillRequest>;

/** PUT /admin/v1/copies/building: says where the folder that `node.json` names is. */
export const copyBuildingRequest = z.strictObject({
  /** The folder that the guardian was asked about, as in `storage.path`. */
  path: z.string().min(1).max(300),
  isInAnotherBuilding: z.boolean(),
});
export type CopyBuildingRequest = z.infer<typeof copyBuildingRequest>;

/** POST /admin/v1/copies/vanished: ends the report of vanished copies. */
export const acknowledgeVanishedRequest = z.strictObject({
  /** As shown in `vanished`. If more have vanished since, the report stays. */
  at: timestampField,
});
export type AcknowledgeVanishedRequest = z.infer<typeof acknowledgeVanishedRequest>;

/** Where a local folder is. `assumed`: it was in use before nodes asked, and counts until the guardian answers. */
export const COPY_BUILDINGS = ['other', 'same', 'unanswered', 'assumed'] as const;

/** The members of GET /admin/v1/copies that say why copies may not count. */
export const copyEvidence = {
  /** While there is one, no stored copy counts. */
  doubts: z.array(z.object({ reason: z.enum(COPY_DOUBTS), at: timestampField })),
  /** Null unless the storage is a folder of the node's machine. */
  building: z.enum(COPY_BUILDINGS).nullable(),
  /** Copies that the node did not delete, but that the storage has lost or changed; `at` is when it last found one. */
  vanished: z.object({ count: z.int(), at: timestampField }).nullable(),
  /** Names of share files in the same folder that are not this guardian's; at most 100. */
  foreignFiles: z.array(z.string()),
};
