/** Admin API schemas for the names in a case. */
import * as z from 'zod';

export const identityView = z.object({
  surname: z.string(),
  givenNames: z.string(),
  dateOfBirth: z.string(),
  /** The normalised form; null if the name cannot be normalised. */
  display: z.string().nullable(),
  contact: z.string(),
});

/** A claimed name of a deceased. */
export const nameView = z.object({
  digest: z.string(),
  identity: identityView.nullable(),
  /** The approvers who have read it in a document. */
  confirmedBy: z.array(z.int()),
  /** Whether a quorum has, so that backups under it are found. */
  isSearched: z.boolean(),
});
