/** The decisions that operators take after several nodes were restored. */
import * as z from 'zod';
import { indexField, timestampField } from '@wardkeep/protocol/internal';

export const afterRestoreResponse = z.object({
  /** Set while this node releases and erases nothing, because it may have forgotten what followed `knownUntil`. */
  paused: z
    .object({
      knownUntil: timestampField,
      /** The guardians that did not respond at the last attempt, and so may still have what is missing. */
      silent: z.array(indexField),
    })
    .nullable(),
  /** When every wait last started again. */
  restartedAt: timestampField.nullable(),
  /** Backups whose lost renewal hides an intact version, and how many of them this guardian has not agreed to drop. */
  lostRenewals: z.object({ count: z.int(), unsigned: z.int() }),
});
export type AfterRestoreResponse = z.infer<typeof afterRestoreResponse>;
