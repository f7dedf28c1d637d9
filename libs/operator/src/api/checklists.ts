/** Admin API schemas for per-country checklists on verifying death certificates. */
import * as z from 'zod';
import type { ReadonlyView } from '@wardkeep/protocol/internal';

const words = z.string().trim().min(1).max(2000);

/** One country's checklist: instructions, each with its source. */
export const checklist = z.strictObject({
  lines: z
    .array(
      z.strictObject({
        text: z.union(
          [words, z.strictObject({ en: words, es: words })],
          'must be a text, or one for each of the languages en and es',
        ),
        /** An authority or a law. */
        source: z.strictObject({ name: words, url: z.url({ protocol: /^https$/, error: 'must be an https address' }) }),
      }),
    )
    .min(1)
    .max(100),
});
export type Checklist = ReadonlyView<z.infer<typeof checklist>>;

/** GET /admin/v1/checklists: the checklists written by this node's operators, by ISO 3166-1 alpha-2 code. */
export const checklistsResponse = z.object({ checklists: z.record(z.string(), checklist) });
export type ChecklistsResponse = ReadonlyView<z.infer<typeof checklistsResponse>>;
