/** Admin API schemas for the pauses and rejections of a claim. */
import * as z from 'zod';
import { OBJECTION_KINDS } from '../../cases/case-task.js';
import { indexField, statementIdField, timestampField } from '../../statements/fields.js';
import { idText } from './view.js';

export const objectionView = z.object({
  id: idText,
  kind: z.enum(OBJECTION_KINDS),
  guardian: indexField,
  name: z.string(),
  knownAt: timestampField,
  /** Whether this guardian has dismissed it, or has approved the claim although it knew of this rejection. */
  isDismissed: z.boolean(),
});

/** POST /admin/v1/cases/:claimId/objections/dismissal */
export const dismissalRequest = z.strictObject({ ids: z.array(statementIdField).min(1).max(1000) });
export type DismissalRequest = z.infer<typeof dismissalRequest>;
