import type { i18n } from 'i18next';
import { portalClient } from '../device/client.js';

/** Leaves a slow line to the requests with which a link finds its guardians. */
const PAUSE_MS = 1000;

/** Loads the rest of the portal while the user reads, in the order in which she needs it. Each import stands for its chunk. */
export async function preload(messages: i18n): Promise<void> {
  // The page that needs a part reports its error.
  await Promise.allSettled([
    portalClient().overview(),
    messages.loadNamespaces('later'),
    import('../backups/enrolment/join-step.js'),
  ]);
  await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  await import('../backups/enrolment/protect-steps.js');
  await import('../backups/backups-page.js');
}
