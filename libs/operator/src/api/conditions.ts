/** Admin API schemas for health conditions (docs/reference/conditions.md). */
import * as z from 'zod';
import { indexField, type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';
import { CONDITION_IDS, CONDITION_SEVERITIES } from '../monitoring/conditions.js';

/** The finding of a check. It never identifies an owner, a claimant or a backup. */
export const conditionFinding = z.object({
  /** The facts in one English sentence. */
  detail: z.string(),
  /** Indexes of the guardians concerned. */
  guardians: z.array(indexField),
  /** Number of backups, records or messages concerned, guardians available, or bytes free. */
  count: z.int().nullable(),
  /** When the certificate expires, or the last share file was made. */
  at: timestampField.nullable(),
  /** The unavailable guardians, each with the error code of its probe. Untrusted: a guardian writes its own contact. */
  unavailable: z
    .array(z.object({ index: indexField, name: z.string(), contact: z.string(), problem: z.string() }))
    .optional(),
});
export type ConditionFinding = ReadonlyView<z.infer<typeof conditionFinding>>;

const conditionView = conditionFinding.extend({
  id: z.enum(CONDITION_IDS),
  severity: z.enum(CONDITION_SEVERITIES),
  summary: z.string(),
  remedy: z.string(),
  /** When the cause was first seen. */
  since: timestampField,
  /** Whether the cause is gone. The condition clears unless the cause returns soon. */
  isClearing: z.boolean(),
});
export type ConditionView = ReadonlyView<z.infer<typeof conditionView>>;

/** GET /admin/v1/conditions. A sealed node serves it on the console only. Both lists have the most severe first. */
export const conditionsResponse = z.object({
  checkedAt: timestampField,
  raised: z.array(conditionView),
  /** Conditions whose cause is present, but has not lasted long enough to raise them. */
  pending: z.array(conditionView),
});
export type ConditionsResponse = ReadonlyView<z.infer<typeof conditionsResponse>>;
