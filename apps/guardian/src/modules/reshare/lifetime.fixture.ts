// A 2-of-3 federation of in-process nodes whose guardians are replaced by real reshares while days pass.
import type { ReshareView } from '@wardkeep/operator';
import type { Clock } from '../../platform/clock/clock.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startFederationWithHome,
  startTestFederation,
  startTestNodes,
} from '../../testing/test-federation.js';
import { RetirementService } from '../backups/retention/retirement.service.js';
import { ClaimErasureService } from '../claims/retention/claim-erasure.service.js';
import { signHome } from '../federation/app-home/home.fixture.js';
import { FederationService } from '../membership/federation.service.js';
import { ShiftedClock, newestReshareOn } from './refresh.fixture.js';

/** All nodes of a reshare share one thread here, so on a busy machine it can take over a minute. */
const RESHARE_MS = 110_000;

export const DAY = 86_400_000;

/** Test operations on the new nodes. */
interface Hooks {
  /** Before they are invited. */
  readonly before?: (newcomers: readonly FederationNode[]) => void;
  /** Once all have agreed. */
  readonly during?: (newcomers: readonly FederationNode[]) => Promise<void>;
}

/** The guardians in office, and the clock that all nodes share. */
export class Lifetime {
  readonly clock = new ShiftedClock();
  /** In the order of their indexes. */
  guardians: readonly FederationNode[] = [];
  /** Those who joined in the last reshare. */
  newcomers: readonly FederationNode[] = [];
  readonly #started: NodeFederation[] = [];

  constructor(private readonly choices: { readonly awaitsCopies?: boolean; readonly hasHome?: boolean } = {}) {}

  /** @param clockOf - The clock of a founder by position, if it is not the shared one. */
  async found(clockOf: (position: number) => Clock = () => this.clock): Promise<void> {
    const { hasHome = false, ...choices } = this.choices;
    const start = hasHome ? startFederationWithHome : startTestFederation;
    const federation = await start(3, (at) => ({ ...choices, clock: clockOf(at) }), {
      openEnrolment: true,
    });
    this.#started.push(federation);
    this.guardians = federation.nodes;
    // Without a home, no claim would expire.
    await signHome(this.guardians, 'http://127.0.0.1:1', 1);
  }

  async stop(): Promise<void> {
    await Promise.all(this.#started.map((federation) => federation.stop()));
  }

  get first(): FederationNode {
    return this.guardians[0]!;
  }

  /** Advances the clock, and lets every guardian erase what is due. */
  async pass(days: number): Promise<void> {
    this.clock.shift += days * DAY;
    for (const node of this.guardians) {
      await node.get(RetirementService).sweep(this.clock.now());
      await node.get(ClaimErasureService).sweep(this.clock.now());
    }
  }

  /**
   * Replaces guardians by a reshare, and switches off the nodes of those who left.
   *
   * @param leaving - The last two guardians by default.
   */
  async replace(
    leaving: readonly FederationNode[] = this.guardians.slice(1),
    { before, during }: Hooks = {},
  ): Promise<void> {
    const started = await startTestNodes(leaving.length, () => ({ ...this.choices, clock: this.clock }));
    this.#started.push(started);
    this.newcomers = started.nodes;
    before?.(this.newcomers);
    const cards = this.newcomers.map(async (node) => (await node.admin<{ card: string }>('GET', '/card')).card);
    const staying = this.guardians.filter((node) => !leaving.includes(node));
    const [conductor, ...others] = [...staying, ...leaving] as [FederationNode, ...FederationNode[]];
    const { reshareId } = await conductor.admin<ReshareView>('POST', '/reshares', {
      reason: 'retirement',
      leaving: await Promise.all(leaving.map(indexOf)),
      joining: await Promise.all(cards),
    });
    for (const node of others) {
      await eventually(async () => (await newestReshareOn(node))?.reshareId === reshareId);
      await node.admin('POST', '/reshares/agree', { reshareId });
    }
    for (const node of this.newcomers) {
      await eventually(async () => (await node.admin('GET', '/invitation')).invitation?.reshareId === reshareId);
      await node.admin('POST', '/invitation/accept', { reshareId });
    }
    const next = [...staying, ...this.newcomers];
    for (const node of this.newcomers)
      await eventually(async () => (await node.get(FederationService).find()) !== null);
    await during?.(this.newcomers);
    for (const node of next)
      await eventually(async () => {
        const view = await newestReshareOn(node);
        return view?.reshareId === reshareId && view.stage === 'done';
      }, RESHARE_MS);
    await Promise.all(leaving.map((node) => node.stop()));
    const indexes = new Map(await Promise.all(next.map(async (node) => [node, await indexOf(node)] as const)));
    this.guardians = next.toSorted((a, b) => indexes.get(a)! - indexes.get(b)!);
  }
}

/** Guardian index of a node. */
export async function indexOf(node: FederationNode): Promise<number> {
  const federation = node.get(FederationService);
  return federation.ownPosition(await federation.current()).index;
}
