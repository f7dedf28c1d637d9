/** How a node is installed, so that screens can show commands that work as they stand. */
import * as z from 'zod';

/** `host` is the Debian package, the archive or a checkout. */
export const INSTALLATION_KINDS = ['host', 'docker', 'umbrel', 'startos'] as const;

/** GET /admin/v1/installation. It needs no login, because it leads an operator who cannot sign in to the console. */
export const installationResponse = z.object({
  kind: z.enum(INSTALLATION_KINDS),
  /** The words before and after the arguments of a `wardkeep` command for this node, quoted for a shell. */
  command: z.object({ before: z.string(), after: z.string() }),
});
export type Installation = z.infer<typeof installationResponse>;
