import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { setPriority } from 'node:os';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { agreeAll, type GuardianNode, reshareViewOn, waitFor } from '../../e2e/harness/index.js';
import { finishFirstScrub } from '../frame/first-scrub.js';
import { CorruptGuardian } from '../../faults/corrupt-guardian.js';
import { BenchFederation } from '../federation/bench-federation.js';
import { fillNodes } from '../reshare/fill-nodes.js';
import { liftRateLimits } from '../solo/solo-federation.js';
import { closedLoop } from './generator.js';
import { makeOwner, type Owner } from './people.js';
import { withSender } from './sender.js';
import { Workloads } from './workloads.js';

const VETO_GAP_MS = 60;
const WARM_UP_VETOES = 20;
/** Lets the nodes replicate the statements of the previous step. */
const SETTLE_MS = 5000;
const LOWEST_PRIORITY = 19;

export interface MaintenancePlan {
  readonly backups: number;
  /** In each state. */
  readonly checkUps: number;
  readonly vetoes: number;
}

/** Check-ups a second at saturation, and the latencies of vetoes in milliseconds. */
type Service = { readonly checkUps: number; readonly vetoes: readonly number[] };
export type MaintenanceResult = Readonly<Record<'idle' | 'share file' | 'reshare', Service>>;

/** Loads one guardian of a real 2-of-3 federation: idle, while it writes share files, and while it leads a refresh. */
export async function measureMaintenance(plan: MaintenancePlan): Promise<MaintenanceResult> {
  const federation = await BenchFederation.found(3);
  try {
    const node = federation.at(1);
    const workloads = await prepare(federation, plan);
    const serve = async (vetoes = plan.vetoes): Promise<Service> => {
      const operations = await workloads.make('check-up', plan.checkUps);
      const checkUps = await withSender([node.plan.publicPort], (sender) => closedLoop(sender, operations));
      return { checkUps, vetoes: await workloads.veto(vetoes, vetoes * VETO_GAP_MS) };
    };
    // Real peers have their own machines, and take no CPU time from this node or its clients.
    for (const { pid } of federation.nodes.slice(1)) setPriority(pid, LOWEST_PRIORITY);
    await serve(WARM_UP_VETOES);
    await sleep(SETTLE_MS);
    const idle = await serve();
    await sleep(SETTLE_MS);
    const shareFile = await whileWritingShareFiles(node, serve);
    await sleep(SETTLE_MS);
    const reshareId = await agreeAll(federation.nodes, { reason: 'routine', leaving: [], joining: [] });
    const isDealing = async (): Promise<boolean> => (await reshareViewOn(node, reshareId)).stage === 'dealing';
    await waitFor('the dealing', isDealing);
    const reshare = await serve();
    if (!(await isDealing())) throw new Error('the dealing ended before the measurement: it needs more backups');
    return { idle, 'share file': shareFile, reshare };
  } finally {
    await federation.close();
  }
}

async function prepare({ nodes }: BenchFederation, { backups, vetoes }: MaintenancePlan): Promise<Workloads> {
  for (const node of nodes) {
    await finishFirstScrub(node);
    await node.stop();
    await liftRateLimits(node);
  }
  const owners: Owner[] = [];
  const config = await fillNodes(nodes, backups, async (sealed) => {
    owners.push(await makeOwner({ config: sealed }));
    return owners.at(-1)!.backup;
  });
  const peers = await Promise.all([2, 3].map((index) => CorruptGuardian.of(nodes[index - 1]!, index)));
  await Promise.all(nodes.map((node) => node.start()));
  for (const node of nodes) await node.untilReady();
  const workloads = new Workloads({ config, peers, ports: [nodes[0]!.plan.publicPort] }, owners);
  await workloads.prepareVetoes(WARM_UP_VETOES + 3 * vetoes);
  return workloads;
}

async function whileWritingShareFiles<T>(node: GuardianNode, work: () => Promise<T>): Promise<T> {
  const done = new AbortController();
  const first = await startShareFile(node);
  const write = async (): Promise<void> => {
    await finished(first);
    while (!done.signal.aborted) await finished(await startShareFile(node));
  };
  const [, result] = await Promise.all([write(), work().finally(() => done.abort())]);
  return result;
}

/** Resolves with the first bytes, which follow scrypt. Until then the node's main thread has nothing to do. */
async function startShareFile({ folder }: GuardianNode): Promise<IncomingMessage> {
  const sent = request({
    socketPath: join(folder, 'node.sock'),
    method: 'POST',
    path: '/admin/v1/share-file',
    headers: { 'content-type': 'application/json' },
  }).end(JSON.stringify({ passphrase: 'orbit lantern pepper glacier violin meadow' }));
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  if (response.statusCode !== 200) throw new Error(`share file failed with ${String(response.statusCode)}`);
  await once(response, 'data');
  return response;
}
