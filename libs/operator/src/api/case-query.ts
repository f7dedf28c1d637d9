/** The queries of the list of cases, and of one case's page. */
import * as z from 'zod';
import { CLAIM_STATUSES, statementIdField } from '@wardkeep/protocol/internal';

/**
 * `live` cases can still be decided, `closed` ones are rejected, vetoed, withdrawn or expired, and `todo` ones wait for
 * this guardian.
 */
export const CASE_FILTERS = ['live', 'closed', 'all', ...CLAIM_STATUSES, 'todo'] as const;

/** GET /admin/v1/cases, newest first. */
export const casesQuery = z.strictObject({
  status: z.enum(CASE_FILTERS).default('live'),
  /** Only cases opened before this time. */
  before: z.coerce.number().int().min(0).optional(),
  /** Pagination tie-breaker: among cases opened exactly at `before`, only those with a smaller id. */
  beforeId: statementIdField.optional(),
  limit: z.coerce.number().int().min(1).max(100).default(50),
});
export type CasesQuery = z.infer<typeof casesQuery>;

/** GET /admin/v1/cases/:claimId */
export const caseQuery = z.strictObject({
  /** The page of its items, from 1. */
  page: z.coerce.number().int().min(1).default(1),
});
export type CaseQuery = z.infer<typeof caseQuery>;
