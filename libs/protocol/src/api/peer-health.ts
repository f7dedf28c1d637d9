/** Peer API schemas for anti-entropy and repair (docs/protocol/repair.md). */
import * as z from 'zod';
import { ID_RANGES } from '../repair/range-digests.js';
import { base64urlOf, digestField, statementIdField } from '../statements/fields.js';

/** Rows that a guardian reads for one page of a listing. */
export const INVENTORY_PAGE = 5000;

const count = z.int().min(0);
/** Not parsed as an id, so that one damaged row does not invalidate a page. */
const listedId = z.string().max(64);
const rangeNumbers = z.array(count.max(ID_RANGES - 1)).max(ID_RANGES);
/** Null when the root equals the one in the request. */
const rangeDigests = z
  .array(z.object({ count, digest: base64urlOf(16) }))
  .length(ID_RANGES)
  .nullable();

/** POST /peer/v1/health/summary: the roots of the sender's shared statement ids and of its intact versions. */
export const summaryBody = z.object({ statements: digestField, versions: digestField });
export type SummaryBody = z.infer<typeof summaryBody>;
export const summaryResponse = z.object({
  configId: statementIdField,
  statements: rangeDigests,
  versions: rangeDigests,
});
export type SummaryResponse = z.infer<typeof summaryResponse>;

/** POST /peer/v1/health/versions: one page of the manifest ids in some ranges, in the responder's own order. */
export const versionListBody = z.object({ ranges: rangeNumbers, after: listedId });
export type VersionListBody = z.infer<typeof versionListBody>;
export const versionListResponse = z.object({
  intact: z.array(listedId).max(INVENTORY_PAGE),
  /** Replaced or deleted, erased or not. */
  retired: z.array(listedId).max(INVENTORY_PAGE),
  /** Null after the last page. */
  next: listedId.nullable(),
});
export type VersionListResponse = z.infer<typeof versionListResponse>;

/** POST /peer/v1/health/statements: one page of the shared statement ids in some ranges, between two indexes of the responder's log. */
export const statementListBody = z.object({ ranges: rangeNumbers, from: count, before: count });
export type StatementListBody = z.infer<typeof statementListBody>;
export const statementListResponse = z.object({
  entries: z.array(z.object({ logIndex: count, id: listedId })).max(INVENTORY_PAGE),
  /** The `from` of the next page; `before` after the last. */
  next: count,
});
export type StatementListResponse = z.infer<typeof statementListResponse>;

/** POST /peer/v1/health/repair: the sender's `RepairSignal` in a config. */
export const repairSignalBody = z.object({
  configId: statementIdField,
  hasNeed: z.boolean(),
  isReady: z.boolean(),
  lacking: count,
  verified: statementIdField.nullable(),
});
export type RepairSignalBody = z.infer<typeof repairSignalBody>;
