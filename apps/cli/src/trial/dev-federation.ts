import { findFreePort } from '@wardkeep/operator/free-ports';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CliError } from '../command/cli-error.js';
import { serveHome } from './dev-home.js';
import { DevNode, type DevNodePlan } from './dev-node.js';

/** Options of a development federation. */
interface DevFederationPlan {
  readonly folder: string;
  readonly guardians: number;
  readonly recoverThreshold: number;
  readonly approvalThreshold: number;
  readonly delaySeconds: number;
}

const NAMES = ['Ada', 'Bruno', 'Chen', 'Dara', 'Elif', 'Farah', 'Goran', 'Hana', 'Ivo', 'Jun', 'Kofi', 'Lena'];
/** Limits concurrent starts, because each one briefly uses most of a core. */
const CONCURRENCY = 3;
const POLL_MS = 100;

/** Independent guardian nodes on this machine, each a process with its own folder, keys and database. */
export class DevFederation {
  readonly name = 'Development federation';
  #delaySeconds: number;

  private constructor(
    readonly plan: DevFederationPlan,
    readonly nodes: readonly DevNode[],
    /** The address of the app. */
    readonly home: string,
    /** Stops serving the app, which otherwise keeps the process alive. */
    readonly closeHome: () => Promise<void>,
  ) {
    this.#delaySeconds = plan.delaySeconds;
  }

  /** The waiting time after approval, for owners and heirs. */
  get delaySeconds(): number {
    return this.#delaySeconds;
  }

  /**
   * Creates the nodes, or reuses those already in the folder. Does not start them, but serves the app.
   *
   * @param plan - sizes and folder
   */
  static async make(plan: DevFederationPlan): Promise<DevFederation> {
    const plans: DevNodePlan[] = [];
    for (let index = 1; index <= plan.guardians; index += 1) {
      plans.push({
        name: NAMES[index - 1] ?? `Guardian ${String(index)}`,
        folder: join(plan.folder, `guardian-${String(index)}`),
        publicPort: await findFreePort(),
        adminPort: await findFreePort(),
      });
    }
    const nodes = await mapConcurrently(plans, (each) => DevNode.make(each));
    const home = await serveHome(plan.folder);
    return new DevFederation(plan, nodes, home.url, () => home.close());
  }

  /** Starts every node. */
  async start(): Promise<void> {
    await mapConcurrently(this.nodes, (node) => node.start());
  }

  /** @param killAfterMs - as for one node */
  async stop(killAfterMs?: number): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.stop(killAfterMs)));
  }

  /** Kills every process, synchronously. */
  killNow(): void {
    for (const node of this.nodes) node.killNow();
  }

  /** The node used for actions that any guardian can perform. */
  get first(): DevNode {
    return this.at(1);
  }

  /** @param index - a guardian's index, from 1 */
  at(index: number): DevNode {
    const node = this.nodes[index - 1];
    if (node === undefined) throw new RangeError(`no guardian ${String(index)}`);
    return node;
  }

  /** @returns whether the first node reports the founding ceremony as complete */
  async isSealed(): Promise<boolean> {
    return (await this.first.console.send('federation')).sealed;
  }

  /**
   * Runs the founding ceremony as operators do: collect the cards, propose, compare the fingerprint on every node, sign.
   *
   * @param onStep - receives progress messages
   * @param delaySeconds - defaults to the plan's delay
   * @returns the fingerprint
   */
  async found(onStep: (what: string) => void, delaySeconds = this.#delaySeconds): Promise<readonly string[]> {
    const { recoverThreshold, approvalThreshold } = this.plan;
    this.#delaySeconds = delaySeconds;
    const cards = await Promise.all(this.nodes.map(({ console }) => console.send('card')));
    onStep(`collected the cards of ${cards.map(({ name }) => name).join(', ')}`);
    const { configId, fingerprint } = await this.first.console.send('propose', {
      body: {
        name: this.name,
        cards: cards.map(({ card }) => card),
        recoverThreshold,
        approvalThreshold,
        home: this.#home,
        // The default waiting period for heirs is too long for development.
        policies: { recoveryDelaySeconds: delaySeconds, inheritanceWaitingSeconds: delaySeconds, trial: true },
      },
    });
    onStep(`${this.first.plan.name} proposes a ${String(recoverThreshold)}-of-${String(cards.length)} federation`);
    await Promise.all(this.nodes.slice(1).map((node) => this.#compareAndSign(node, configId, fingerprint)));
    onStep(`all nodes show the same fingerprint and have signed: ${fingerprint.join(' ')}`);
    await this.untilReady(this.nodes);
    await this.#untilHomeIsKnown();
    return fingerprint;
  }

  get #home(): { readonly url: string; readonly holder: string } {
    return { url: this.home, holder: 'This computer' };
  }

  /** Names this home in a federation that was founded by hand, or by an earlier release, without one. */
  async ensureHome(): Promise<void> {
    if ((await this.first.console.send('home')).inForce !== null) return;
    for (const node of this.nodes) await node.console.send('signHome', { body: this.#home });
    await this.#untilHomeIsKnown();
  }

  async #untilHomeIsKnown(): Promise<void> {
    for (const { console, plan } of this.nodes)
      await until(`${plan.name} to know the home`, async () => (await console.send('home')).inForce);
  }

  async #compareAndSign(node: DevNode, configId: string, fingerprint: readonly string[]): Promise<void> {
    const shown = await until(`${node.plan.name} to see the proposal`, async () => {
      const { proposals } = await node.console.send('proposals', { query: { preflight: false } });
      return proposals.find((proposal) => proposal.configId === configId) ?? null;
    });
    if (shown.fingerprint.join(' ') !== fingerprint.join(' ')) throw new Error('nodes show different fingerprints');
    await node.console.send('sign', { body: { configId, home: this.#home } });
  }

  /** Waits until the nodes have caught up with their peers and are ready to vote, issue tickets and release. */
  async untilReady(nodes: readonly DevNode[]): Promise<void> {
    await Promise.all(
      nodes.map(({ console, plan }) =>
        until(`${plan.name} to be ready`, async () => {
          const { sealed, acting } = await console.send('federation');
          return (sealed && acting) || null;
        }),
      ),
    );
  }
}

/**
 * Polls until `look` returns a value.
 *
 * @param look - returns null while the condition does not hold
 * @throws CliError ANSWER_INVALID after the given minutes
 */
export async function until<T>(what: string, look: () => Promise<T | null>, minutes = 1): Promise<T> {
  const end = Date.now() + minutes * 60_000;
  for (;;) {
    const found = await look();
    if (found !== null) return found;
    if (Date.now() > end)
      throw new CliError('ANSWER_INVALID', `timed out after ${String(minutes)} min waiting for ${what}`);
    await sleep(POLL_MS);
  }
}

async function mapConcurrently<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const queue = [...items.entries()];
  const workers = Array.from({ length: CONCURRENCY }, async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) results[next[0]] = await work(next[1]);
  });
  // After a failure, the caller cleans up, so no work may still be under way.
  await Promise.allSettled(workers);
  await Promise.all(workers);
  return results;
}
