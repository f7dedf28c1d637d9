/** The requests of two screens of `apps/admin`, sent through the node's console in the order in which the app sends them. */
import { ADMIN_API, type AdminRoute } from '@wardkeep/operator';
import type { Answer, GuardianNode } from '../../e2e/harness/index.js';
import type { FilledFederation } from './filled-federation.js';

/** Routes with their queries, which the app sends together. */
type Requests = Partial<Record<AdminRoute, string>>;

/** `Start` in `app.tsx`, the frame and the navigation. */
const FRAME: Requests = {
  card: '',
  federation: '',
  conditions: '',
  outlook: '',
  firstRun: '',
  restoreReview: '',
  shareFiles: '',
  copies: '',
  backupHealth: '',
  reshares: '',
};
/** `HealthPage`, besides `members`. */
const HEALTH: Requests = {
  federation: '',
  conditions: '',
  backupHealth: '',
  survival: '',
  outlook: '',
  shareFiles: '',
  copies: '',
};

async function send(node: GuardianNode, requests: Requests): Promise<Answer> {
  const answers = Object.entries(requests).map(async ([route, query]) => [
    route,
    await node.get(`${ADMIN_API[route as AdminRoute].path}${query}`),
  ]);
  return Object.fromEntries(await Promise.all(answers));
}

/** From opening the app until the inbox lists its cases. Its files and its stream of events are left out. */
export async function openFirstScreen({ first }: FilledFederation): Promise<void> {
  await send(first, { me: '' });
  const { federation } = await send(first, FRAME);
  const [{ cases }] = await Promise.all([
    send(first, { cases: '?status=all&limit=100' }),
    send(first, { cases: '?status=todo&limit=10', terms: '' }),
  ]);
  if (federation.acting !== true) throw new Error('the first screen shows a guardian that does not act');
  if (cases.cases.length === 0) throw new Error('the inbox lacks the claim that was just approved');
}

/**
 * The page shows its findings as soon as it has them, and adds the numbers of backups and owners when the node has counted them.
 *
 * @returns the milliseconds until each
 */
export async function openHealth({ first, backups }: FilledFederation): Promise<{ health: number; counts: number }> {
  const begun = performance.now();
  const timed = async (requests: Requests) => ({ ...(await send(first, requests)), ms: performance.now() - begun });
  const [counts, findings] = await Promise.all([timed({ members: '' }), timed(HEALTH)]);
  const [counted, damaged] = [counts.members.backups, findings.backupHealth.damaged.backups];
  if (counted !== backups || damaged > 0)
    throw new Error(`“Health” shows ${counted} of ${backups} backups, and ${damaged} damaged ones`);
  return { health: findings.ms, counts: counts.ms };
}
