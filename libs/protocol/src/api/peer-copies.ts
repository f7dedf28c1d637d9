/** What a guardian tells its peers about its copies (docs/protocol/share-files.md). */
import * as z from 'zod';

export const MAX_REPORTED_COPIES = 16;

/** At most the last time that a `Date` can show. */
const time = z.int().min(0).max(8.64e15);

const copy = z.object({ epoch: z.int().min(1), at: time, from: time.nullable(), upTo: time.nullable() });

export const copiesReport = z.object({
  copies: z.array(copy).max(MAX_REPORTED_COPIES),
  /** Not among `copies`, because no guardian may delete its old files on the strength of a download. */
  download: copy.extend({ checkedAt: time }).optional(),
  /** The guardian has had a counted copy, or knows that t guardians have. */
  hasHadCopy: z.literal(true).optional(),
  drillDueAt: time.nullable(),
  /** When the rescue sheet or the storage was last set. */
  changedAt: time.nullable(),
  /** The last change of each of `COPY_CHANGES`, the latest last. A stored report can lack it. */
  changes: z
    .array(z.object({ kind: z.string().max(32), at: time }))
    .max(16)
    .optional(),
});
export type CopiesReport = z.infer<typeof copiesReport>;
