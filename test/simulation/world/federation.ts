import { type ClientContext, findFederation, join } from '@wardkeep/client/internal';
import type { Suite } from '@wardkeep/protocol/internal';
import { Violation } from '../invariants/violation.js';
import type { FederationHistory } from '../oracle/history.js';
import { Guardian, type Site } from './guardian.js';
import { homeUrl } from './home-site.js';
import { cards } from './product.js';
import { skip, sleep } from './virtual-time.js';

const SIZES = {
  '2-of-3': { t: 2, q: 2, n: 3 },
  '3-of-4': { t: 3, q: 3, n: 4 },
  '3-of-5': { t: 3, q: 3, n: 5 },
} as const;
export type Size = keyof typeof SIZES;
export type Thresholds = Readonly<Record<'n' | 't' | 'q', number>>;

const POLL_MS = 500;
const PATIENCE_MS = 120_000;

/** Lets the nodes work until a condition holds. */
export async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  for (let waited = 0; !(await holds()); waited += POLL_MS) {
    if (waited >= PATIENCE_MS) throw new Violation('liveness', `waited in vain for ${what}`);
    await sleep(POLL_MS);
  }
}

/** The guardians in office. */
export class Federation {
  /** The longest-serving first. */
  guardians: Guardian[] = [];
  current = { epoch: 0, configId: '' };
  size: Thresholds;
  /** When the first config of upgraded guardians began. */
  suite2Since = Infinity;
  readonly history: FederationHistory;
  /** Every home that was proposed, oldest first, and whether q guardians signed it. */
  readonly homes: { readonly url: string; readonly isAgreed: boolean }[] = [];
  readonly #all: Guardian[] = [];
  /** The guardians whose addresses each device has. */
  readonly #known = new WeakMap<ClientContext, readonly Guardian[]>();

  constructor(
    size: Size,
    readonly site: Site,
  ) {
    this.size = SIZES[size];
    this.history = { configs: [], outages: [], terms: [{ at: 0, recovery: 7, inheritance: 30 }] };
  }

  /** The suite that the current config must have. */
  get suite(): Suite {
    return this.suite2Since === Infinity ? 'wardkeep-1' : 'wardkeep-2';
  }

  /** Whether nodes offer suite 2 in new cards. */
  get isUpgraded(): boolean {
    return cards.offerSuite2;
  }

  set isUpgraded(value: boolean) {
    cards.offerSuite2 = value;
  }

  get up(): Guardian[] {
    return this.guardians.filter(({ isUp }) => isUp);
  }

  get founders(): Guardian[] {
    return this.guardians.filter(({ name }) => this.history.configs[0]!.guardians.includes(name));
  }

  /** Whether enough guardians are up to take a new version. */
  get canEnrol(): boolean {
    return this.up.length >= Math.max(this.size.t + 1, this.size.q);
  }

  /** By name, each guardian's index in the current config. */
  async readIndexes(): Promise<Map<string, number>> {
    const { config } = await this.up[0]!.operate('GET', '/federation');
    return new Map((config.guardians as { name: string; index: number }[]).map(({ name, index }) => [name, index]));
  }

  /** Installs a node that is in no federation yet. */
  async recruit(): Promise<Guardian> {
    const guardian = new Guardian(`G${this.#all.length + 1}`, this.site);
    this.#all.push(guardian);
    await guardian.install();
    return guardian;
  }

  /** @param hadCopies - Whether the founders remember having had copies, so that a life can enrol at once. */
  async found(hadCopies = true): Promise<void> {
    const { n, q } = this.size;
    const cards: string[] = [];
    while (this.guardians.length < n) this.guardians.push(await this.recruit());
    for (const guardian of this.guardians) cards.push((await guardian.operate('GET', '/card')).card);
    for (const guardian of hadCopies ? this.guardians : []) await guardian.rememberCopies();
    const [first, ...others] = this.guardians as [Guardian, ...Guardian[]];
    const proposal = { name: 'Simulated', cards, recoverThreshold: q, policies: { openEnrolment: true } };
    const { configId } = await first.operate('POST', '/federation/propose', proposal);
    await sleep(POLL_MS);
    for (const guardian of others) await guardian.operate('POST', '/federation/sign', { configId });
    for (const guardian of this.guardians) await this.untilReady(guardian);
    this.beginEpoch(this.guardians, { epoch: 1, configId });
    await this.signNewHome(this.guardians);
  }

  async signNewHome(signers: readonly Guardian[]): Promise<void> {
    const url = homeUrl(this.homes.length + 1);
    this.homes.push({ url, isAgreed: signers.length >= this.size.q });
    for (const guardian of signers) {
      await guardian.operate('POST', '/federation/home', { url, holder: 'Valley Software' });
      await sleep(POLL_MS);
    }
  }

  beginEpoch(guardians: Guardian[], config: Federation['current']): void {
    this.guardians = guardians;
    this.current = config;
    if (this.isUpgraded) this.suite2Since = Math.min(this.suite2Since, Date.now());
    this.history.configs.push({
      epoch: config.epoch,
      guardians: guardians.map(({ name }) => name),
      q: this.size.q,
      at: Date.now(),
    });
    for (const guardian of guardians) guardian.shareFile = null;
  }

  untilReady(guardian: Guardian): Promise<void> {
    return until(`${guardian.name} to be ready`, async () => (await guardian.operate('GET', '/federation')).acting);
  }

  /** Also waits for the jobs that a node begins soon after its start, such as closing expired claims. */
  async untilCaughtUp(guardian: Guardian): Promise<void> {
    await this.untilReady(guardian);
    await sleep(2000);
    skip(65_000);
    await sleep(2000);
  }

  async takeOffline(guardian: Guardian): Promise<void> {
    const since = Date.now();
    await guardian.stop();
    // Only now: a reshare's operators restart a guardian that is down, and a stopping node still holds its folder's lock.
    guardian.downSince = since;
  }

  async bringBack(guardian: Guardian): Promise<void> {
    const from = guardian.downSince!;
    guardian.downSince = null;
    if (guardian.isCutOff) guardian.isCutOff = false;
    else await guardian.start();
    this.history.outages.push({ from, to: Date.now(), guardian: guardian.name });
  }

  /** A device follows epoch changes by itself. Only when none of the guardians that it knows responds does its user type an address. */
  async connect(device: ClientContext): Promise<ClientContext> {
    if (this.#known.get(device)?.some(({ isUp }) => isUp) !== true) {
      await join(device, (await findFederation(device, this.up[0]!.url)).invite);
      this.#known.set(device, this.guardians);
    }
    return device;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#all.map((guardian) => guardian.stop()));
  }
}
