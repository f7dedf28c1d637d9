/** Admin API schemas for the node's log and event stream. */
import * as z from 'zod';
import { indexField, isStatementType, type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';

/** GET /admin/v1/log: leaves from index `after`, optionally filtered by type, signer or subject. */
export const logQuery = z.strictObject({
  after: z.coerce.number().int().nonnegative().default(0),
  limit: z.coerce.number().int().min(1).max(500).default(100),
  type: z.string().max(40).refine(isStatementType, 'must be a statement type').optional(),
  /** Index of the guardian who signed. */
  guardian: z.coerce.number().int().min(1).max(255).optional(),
  /** Id of the statement, or of the claim, manifest or backup that it is about. */
  about: z
    .string()
    .regex(/^[A-Za-z0-9_-]{22,43}$/)
    .optional(),
});
export type LogQuery = z.infer<typeof logQuery>;

const logEntry = z.object({
  index: z.int(),
  id: idText,
  type: z.string(),
  signerKey: z.string(),
  signerIndex: indexField.nullable(),
  origin: z.string(),
  receivedAt: timestampField,
  /** The exact envelope, as hashed into the tree. */
  text: z.string(),
});
/** `size` counts the leaves of the whole log. */
export const logResponse = z.object({ entries: z.array(logEntry), size: z.int() });
export type LogResponse = ReadonlyView<z.infer<typeof logResponse>>;

/** GET /admin/v1/log/checkpoint */
export const checkpointResponse = z.object({ size: z.int(), note: z.string(), createdAt: timestampField });
export type CheckpointResponse = ReadonlyView<z.infer<typeof checkpointResponse>>;

/**
 * A line of GET /admin/v1/log/export (`application/x-ndjson`): first the checkpoint, then all leaves that it covers, in
 * order. The checkpoint's root is recomputed from the texts.
 */
export const logExportLine = z.union([
  z.strictObject({ checkpoint: z.string(), size: z.int() }),
  z.strictObject({ index: z.int(), text: z.string() }),
]);
export type LogExportLine = z.infer<typeof logExportLine>;

/** GET /admin/v1/log/equivocations */
export const equivocationsResponse = z.object({
  equivocations: z.array(
    z.object({
      conflictKey: z.string(),
      signerKey: z.string(),
      seenAt: timestampField,
      /** The two envelopes. */
      first: z.string(),
      second: z.string(),
    }),
  ),
});
export type EquivocationsResponse = ReadonlyView<z.infer<typeof equivocationsResponse>>;

/** The resources that the web app should refetch. */
const ADMIN_EVENT_KINDS = ['cases', 'case', 'federation', 'invites', 'peers', 'log', 'operators'] as const;
/** One message of GET /admin/v1/events (`text/event-stream`). */
export const adminEvent = z.object({
  kind: z.enum(ADMIN_EVENT_KINDS),
  /** The claim, where `kind` is `case`. */
  id: z.string().optional(),
});
export type AdminEvent = z.infer<typeof adminEvent>;
