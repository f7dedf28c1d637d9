import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';
import { clientContext, memoryStore, type ClientContext } from '@wardkeep/client/internal';
import { cryptoReady, decodeBase64url } from '@wardkeep/crypto/internal';
import { encodeInvite } from '@wardkeep/protocol/internal';
import { holdCeremony, World, type GuardianNode } from '../../e2e/harness/index.js';
import { sealOffline } from './seal-offline.js';

/** Nodes that are made, started or asked to sign at the same time: two processor cores start no more than that quickly. */
const AT_ONCE = 4;
const READY_MS = 180_000;
/** In the ceremony every node tries every way between all of them: more than this is too much for one machine. */
const MOST_IN_CEREMONY = 5;
const MOST_UNCROWDED = 15;
/** On a crowded machine every guardian is slow, so a retry or a request to a further guardian would only add work. */
const CROWDED_PATIENCE = { timeoutMs: 120_000, hedgeAfterMs: 120_000, retries: 10 };

/** Turns off the harness's fault injection, which reads a file at every clock read, commit and write to a socket. */
export const ENVIRONMENT = { WARDKEEP_TEST_CLOCK_FILE: '', WARDKEEP_TEST_DIE_FILE: '', WARDKEEP_TEST_CUT_FILE: '' };
/** Without it, the 1,274 simultaneous requests of a recovery at 26-of-50 outlast the time limit of a quorum read. */
const STRETCHED_TIMERS = `--import=${pathToFileURL(join(ROOT, 'test/support/stretched-timers.mjs')).href}`;

const POLICIES = { openEnrolment: true, recoveryDelaySeconds: 0, inheritanceWaitingSeconds: 0, trial: true } as const;

/** A federation of any size: made a few nodes at a time, so that fifty of them fit on a small machine. */
export class BenchFederation {
  private constructor(
    readonly world: World,
    readonly nodes: readonly GuardianNode[],
    private readonly proposal: { readonly federationId: string; readonly configId: string },
  ) {}

  /**
   * @param guardians - how many; thresholds are the defaults, nobody has to wait, enrolment is open
   * @param program - the guardian bundle of another checkout
   */
  static async found(guardians: number, program?: string): Promise<BenchFederation> {
    await cryptoReady();
    const world = new World();
    try {
      const names = Array.from({ length: guardians }, (_, at) => `Guardian ${String(at + 1)}`);
      const preloads = guardians > MOST_UNCROWDED ? [STRETCHED_TIMERS] : [];
      const nodes = await inBatches(names, (name) =>
        world.makeNode({ name, environment: ENVIRONMENT, preloads, program }),
      );
      const plan = { name: 'Bench', policies: POLICIES };
      const isCeremony = guardians <= MOST_IN_CEREMONY;
      const sealed = isCeremony ? null : await sealOffline(nodes, plan);
      await inBatches(nodes, startIgnoringTimeout);
      const proposal = sealed ?? (await holdCeremony(nodes, plan));
      for (const node of nodes) await node.untilReady(READY_MS);
      return new BenchFederation(world, nodes, proposal);
    } catch (error) {
      await world.close();
      throw error;
    }
  }

  /** @param index - of a guardian, from 1 */
  at(index: number): GuardianNode {
    const node = this.nodes[index - 1];
    if (node === undefined) throw new RangeError(`no guardian ${String(index)}`);
    return node;
  }

  /** An invite that joins and opens claims. */
  invite(): string {
    const { federationId, configId } = this.proposal;
    return encodeInvite({
      federationId: decodeBase64url(federationId),
      epoch: 1,
      configHash: decodeBase64url(configId),
      guardianUrls: this.nodes.slice(0, 3).map(({ url }) => url),
    });
  }

  /** Whether the nodes' own work can keep two cores busy for minutes. */
  get isCrowded(): boolean {
    return this.nodes.length > MOST_UNCROWDED;
  }

  /** A new device. It has the default timeouts unless the machine is crowded. */
  device(): ClientContext {
    return clientContext({ store: memoryStore(), patience: this.isCrowded ? CROWDED_PATIENCE : {} });
  }

  /** Ends everything. */
  close(): Promise<void> {
    return this.world.close();
  }
}

/** One of fifty may need longer than a node is usually given. */
const startIgnoringTimeout = (node: GuardianNode): Promise<void> => node.start(READY_MS);

async function inBatches<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const queue = items.entries();
  const workers = Array.from({ length: AT_ONCE }, async () => {
    for (const [at, item] of queue) results[at] = await work(item);
  });
  await Promise.all(workers);
  return results;
}
