/** Admin API schemas for the pauses and rejections of a claim. */
import * as z from 'zod';
import { indexField, statementIdField, timestampField, voteReason } from '@wardkeep/protocol/internal';
import { idText } from './id-text.js';
import { OBJECTION_KINDS } from '../cases/case-task.js';

export const objectionView = z.object({
  id: idText,
  kind: z.enum(OBJECTION_KINDS),
  guardian: indexField,
  name: z.string(),
  knownAt: timestampField,
  /** Whether this guardian has dismissed it, or has approved the claim although it knew of this rejection. */
  isDismissed: z.boolean(),
});

/** An act against a claim. `link` and `operator` are pauses. A veto names no guardian. */
export const contestingAct = z.object({
  kind: z.enum(['veto', 'hold', ...OBJECTION_KINDS]),
  knownAt: timestampField,
  guardian: indexField.optional(),
  name: z.string().optional(),
  /** The reason of a rejection, if it has one. */
  reason: voteReason.optional(),
});

/** POST /admin/v1/cases/:claimId/objections/dismissal */
export const dismissalRequest = z.strictObject({ ids: z.array(statementIdField).min(1).max(1000) });
export type DismissalRequest = z.infer<typeof dismissalRequest>;
