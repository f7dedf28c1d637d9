/** Admin API schemas for erasing closed versions (docs/protocol/owner.md). */
import * as z from 'zod';
import {
  ERASURE_OBSTACLES,
  indexField,
  type ReadonlyView,
  timestampField,
  typedIdentity,
} from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';

const backupIdText = z.string().regex(/^[\w-]{22}$/);

const closedVersion = z.object({
  manifestId: idText,
  backupVersion: z.int(),
  committedAt: timestampField,
  closedAt: timestampField,
  bytes: z.int(),
  /** The guardians whose signatures count: a complete quorum of any epoch, or else those of the current one. */
  signedBy: z.array(indexField),
  /** Whether q guardians have signed. Nodes then erase the version as soon as it has no obstacle. */
  isAgreed: z.boolean(),
  obstacles: z.array(z.enum(ERASURE_OBSTACLES)),
});

/** A backup or will with closed versions. A node cannot show whose it is, because it knows names only as hashes. */
const closedItem = z.object({
  backupId: backupIdText,
  ownerKey: z.string(),
  isWill: z.boolean(),
  /** The act that the owner must confirm as hers: the deletion of the whole item, or else its latest renewal. */
  closedBy: z.object({ id: idText, kind: z.enum(['deletion', 'renewal']), at: timestampField }),
  /** The latest request of the owner key in force that still concerns a version. A thief of that key can make one too. */
  request: z.object({ id: idText, at: timestampField, upToVersion: z.int() }).nullable(),
  /** Oldest first. */
  versions: z.array(closedVersion),
  /** q, the number of signatures needed. */
  needed: z.int(),
});
export type ClosedItem = ReadonlyView<z.infer<typeof closedItem>>;

/** GET /admin/v1/erasures. Without a filter it lists the items for which an owner has asked, or a guardian has signed. */
export const erasuresQuery = z.object({ ownerKey: idText.optional(), backupId: backupIdText.optional() });
export type ErasuresQuery = z.infer<typeof erasuresQuery>;
export const erasuresResponse = z.object({ items: z.array(closedItem) });
export type ErasuresResponse = ReadonlyView<z.infer<typeof erasuresResponse>>;

/** POST /admin/v1/erasures */
export const signErasureRequest = z.strictObject({
  backupId: backupIdText,
  /** `closedBy.id` as the guardian saw it. The node refuses if the item has changed since. */
  closedBy: idText,
  /** The names of the person whom the guardian has met, from her papers. Only versions under these names are signed for. */
  identities: z.array(typedIdentity).min(1).max(8),
});
export type SignErasureRequest = z.infer<typeof signErasureRequest>;
export const signErasureResponse = closedItem;
