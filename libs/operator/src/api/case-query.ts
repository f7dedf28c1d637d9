/** The query of one case's page. */
import * as z from 'zod';

/** GET /admin/v1/cases/:claimId */
export const caseQuery = z.strictObject({
  /** The page of its items, from 1. */
  page: z.coerce.number().int().min(1).default(1),
});
export type CaseQuery = z.infer<typeof caseQuery>;
