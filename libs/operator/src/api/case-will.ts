/** The operators' view of a will under a recovery. */
import * as z from 'zod';
import { type ReadonlyView, timestampField, WILL_STATUSES } from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';

/** A will under a recovery, with all that bears on matching it. */
export const caseWill = z.object({
  backupId: idText,
  backupVersion: z.int(),
  committedAt: timestampField.nullable(),
  /** When the owner key moved the item from the claimed name to another; null if no such renewal stands. */
  renamedAt: timestampField.nullable(),
  /** When the owner key deleted it; null if no deletion stands. */
  deletedAt: timestampField.nullable(),
  /** The owner's contact details. Untrusted: written by the will's creator. */
  contact: z.string().nullable(),
  approvalsNeeded: z.int(),
  overriddenAt: timestampField.nullable(),
  /** The key and items that an override would cover; null once this guardian has signed it. */
  toOverride: z.object({ ownerKey: z.string(), backupIds: z.array(idText) }).nullable(),
  status: z.enum(WILL_STATUSES),
  /** Set with the status `vetoed` if only acts that may not be the owner's stop it. */
  isDisputed: z.boolean().optional(),
  /** Set with the status `ready` if this node cannot accept the take-over now: the error code that it would give. */
  refusal: z.string().optional(),
  enrolledAt: timestampField,
  /** Earlier than `enrolledAt` if it was first enrolled under another name. */
  firstEnrolledAt: timestampField,
  readyAt: timestampField.nullable(),
  /** The names of the guardians whose matches count. */
  matchedBy: z.array(z.string()),
  /** Whether this guardian has approved, and its match is still missing and could count. */
  mayMatch: z.boolean(),
  /** The beneficiaries of all plans that apply. One of them is the likeliest impostor. */
  named: z.array(z.string()),
  /** When the owner key last added each of `named`, in the same order. */
  namedAt: z.array(timestampField.nullable()),
  facts: z.string().nullable(),
  instruction: z.string().nullable(),
  /** When a looser policy was signed that has not taken effect; null without one. */
  changedAt: timestampField.nullable(),
});
export type CaseWill = ReadonlyView<z.infer<typeof caseWill>>;
