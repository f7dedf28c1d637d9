/** The app's home, as a guardian sees and signs it. */
import { appHome, indexField, type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';
import * as z from 'zod';

const { url, holder } = appHome.shape;

/** An address, and who runs it. */
export const homeChoice = z.object({ url, holder });

/** POST /admin/v1/federation/home: proposes a home, or signs another guardian's proposal of the same. */
export const homeRequest = z.strictObject({
  /** As people type it: `https://` and a final slash are optional. */
  url: z.string().max(1000),
  /** Who runs that address, and so could read what is typed there. */
  holder,
});
export type HomeRequest = z.infer<typeof homeRequest>;

/** GET and POST /admin/v1/federation/home */
export const homeView = z.object({
  /** The address that this node's build offers, or null. */
  offered: z.string().nullable(),
  /** Null until q guardians have signed one. */
  inForce: homeChoice.nullable(),
  proposals: z.array(
    homeChoice.extend({
      signedBy: z.array(indexField),
      /** Whether this guardian has nothing more to sign for it. */
      isSigned: z.boolean(),
    }),
  ),
  /** What this guardian is asked to do: `name` the federation's first home, or `sign` a proposal that would move it. */
  task: z.enum(['name', 'sign']).nullable(),
});
export type HomeView = ReadonlyView<z.infer<typeof homeView>>;

/** The app's home, and what this node last found there. */
export const homeCheck = z.object({
  url: z.string(),
  holder: z.string(),
  /** The digest in the home's `build.json` when it last responded. It is the holder's own word, and proves nothing. */
  digest: z.string().nullable(),
  /** When that was. Null, like the digest, until the home has responded since this node started. */
  seenAt: timestampField.nullable(),
  /** Why the last two checks have failed. */
  problem: z.string().nullable(),
});

export type HomeCheck = ReadonlyView<z.infer<typeof homeCheck>>;
