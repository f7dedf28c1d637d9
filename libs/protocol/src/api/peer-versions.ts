/** Peer API schemas for the question that a node asks before it erases a version (docs/protocol/backups.md). */
import * as z from 'zod';
import { statementIdField } from '../statements/fields.js';

export const HOLDINGS_AT_ONCE = 256;
const manifestIds = z.array(statementIdField).max(HOLDINGS_AT_ONCE);

/** POST /peer/v1/holdings: which of these versions the guardian has. */
export const holdingsBody = z.object({ manifestIds: manifestIds.min(1) });
export const holdingsResponse = z.object({
  /** Those that are committed there. */
  committed: manifestIds,
  /** Those of them with shares of the current epoch and no known damage. */
  intact: manifestIds,
  /** Those that it has erased uncommitted, which voids its receipt. */
  dropped: manifestIds.optional(),
});
