/** Admin API schemas for the health of stored backups (docs/protocol/repair.md). */
import * as z from 'zod';
import { indexField, REPAIR_STAGES, timestampField } from '@wardkeep/protocol/internal';

/** The running or last scrub. */
export const scrubView = z.object({
  startedAt: timestampField,
  /** Null while it runs. */
  finishedAt: timestampField.nullable(),
  /** Backup versions and evidence files. */
  checked: z.int(),
  total: z.int(),
  /** Number found damaged. */
  found: z.int(),
});

/** The last comparison with the other guardians. A backup counts once for each version in force. */
export const replicationView = z.object({
  comparedAt: timestampField,
  guardians: z.int(),
  recoverThreshold: z.int(),
  /** Guardians that count neither as holding nor as lacking anything. */
  unknown: z.array(z.object({ index: indexField, cause: z.enum(['unreachable', 'refused', 'invalid']) })),
  byHolders: z.array(z.object({ holders: z.int(), backups: z.int() })).readonly(),
  underReplicated: z.int(),
  /** Under-replicated backups that a refresh restores, and those that have too few holders for one. */
  repairable: z.int(),
  unrepairable: z.int(),
  /** Versions that this node lacks and too few others report to believe them. Absent if there are none. */
  unconfirmed: z.int().optional(),
  /** Guardians that lack repairable backups. */
  lacking: z.array(z.object({ index: indexField, backups: z.int() })).readonly(),
});
export type ReplicationView = z.infer<typeof replicationView>;

/** GET /admin/v1/backup-health, and the response to every action below it. */
export const backupHealthResponse = z.object({
  /** Whether a scrub, or the comparison that follows it, is still to finish. */
  isChecking: z.boolean(),
  scrub: scrubView.nullable(),
  /** Damaged on this node and not repaired yet. */
  damaged: z.object({ backups: z.int(), evidence: z.int() }),
  /** Backups that this node does not release because their record is incomplete. */
  incompleteRecords: z.int(),
  /** Null until the first comparison in the current epoch. */
  replication: replicationView.nullable(),
  /** Backups that were made or renewed after that comparison. */
  uncompared: z.int(),
  repair: z.object({
    stage: z.enum(REPAIR_STAGES),
    isAutomatic: z.boolean(),
    /** Time at which this guardian will agree automatically. */
    automaticAt: timestampField.nullable(),
    /** Other guardians that have not agreed. */
    waitingFor: z.array(indexField),
    /** Other guardians that have agreed, also if this node has found no need yet. */
    agreedBy: z.array(indexField),
    /** Error code of the last attempt to sign the refresh; it is tried again. */
    problem: z.string().nullable(),
  }),
});
export type BackupHealthResponse = z.infer<typeof backupHealthResponse>;

/** POST /admin/v1/backup-health/automatic */
export const automaticRepairRequest = z.strictObject({ isAutomatic: z.boolean() });
export type AutomaticRepairRequest = z.infer<typeof automaticRepairRequest>;
