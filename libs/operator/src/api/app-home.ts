/** The app's home, as a guardian sees and signs it. */
import { appHome, type ReadonlyView } from '@wardkeep/protocol/internal';
import * as z from 'zod';

const { url, holder } = appHome.shape;

/** POST /admin/v1/federation/home */
export const homeRequest = z.strictObject({ url, holder });
export type HomeRequest = z.infer<typeof homeRequest>;

export const homeView = z.object({
  /** Null until q guardians have signed one. */
  inForce: z.object({ url, holder }).nullable(),
});
export type HomeView = ReadonlyView<z.infer<typeof homeView>>;
