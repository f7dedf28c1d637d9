import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import {
  type ClientContext,
  claimStatus,
  enrol,
  nameExecutors,
  openFederation,
  protectWallet,
} from '@wardkeep/client/internal';
import { cryptoReady, encodeBech32m, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, LIMITS } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { type Answer, holdCeremony, RunningFederation, waitFor, World } from '../../e2e/harness/index.js';
import * as claims from '../../e2e/support/claims/index.js';
import { mustSucceed } from '../../e2e/support/wardkeep.js';
import { ENVIRONMENT } from '../federation/bench-federation.js';
import { APP, type Device, HEIR, type Job, MEMORABLE, need, type Owner, PHONE, SEED } from './job.js';
import { Meter } from './meter.js';

/** What an owner or a guardian usually has. A scene multiplies each by its scale. */
const USUAL = { items: 2, documents: 1, cases: 3, members: 30, slips: 3 };
const DOCUMENT_BYTES = 100_000;
const BYPASS_METER = `--import=${new URL('bypass-meter.js', import.meta.url).href}`;
const QUORUM = [1, 2, 3];
const ALL = [1, 2, 3, 4];
const POLICIES = { openEnrolment: true, recoveryDelaySeconds: 0, inheritanceWaitingSeconds: 0, trial: true } as const;

/** Features that end or block an owner's life have an owner of their own. */
type Role = 'owner' | 'patient' | 'unlucky' | 'wallet user' | 'deceased';
const WAITS: readonly Role[] = ['owner', 'patient'];
type Claim = Owner & { readonly claimId: string };

/** A new 3-of-4 federation of real processes behind a meter, and the people who use it. Nothing in here is timed. */
export class Scene {
  readonly #owners = new Map<Role, Owner>();
  #names = 0;

  private constructor(
    readonly federation: RunningFederation,
    readonly meter: Meter,
    /** Leads to the first guardian's admin app through the meter. */
    readonly meteredAdminUrl: string,
    private readonly scale: number,
  ) {}

  /** @param passesTime - lets the nodes' clocks be shifted, which costs them a file read each time */
  static async open(scale: number, passesTime: boolean): Promise<Scene> {
    await cryptoReady();
    const [world, meter] = [new World(), new Meter()];
    try {
      // The meter takes the port in each node's URL.
      const ports: Record<number, number> = {};
      while (world.nodes.length < ALL.length) ports[(await world.makeNode()).plan.publicPort] = await findFreePort();
      const environment = { ...(passesTime ? {} : ENVIRONMENT), WARDKEEP_BENCH_PORTS: JSON.stringify(ports) };
      const { nodes } = world;
      for (const node of nodes) {
        const publicPort = need(ports[node.plan.publicPort]);
        await meter.forward(node.plan.publicPort, publicPort);
        node.plan = { ...node.plan, publicPort, environment, preloads: [BYPASS_METER] };
      }
      await Promise.all(nodes.map((node) => node.start()));
      const home = await world.serveApp();
      const proposal = await holdCeremony(nodes, { policies: POLICIES, home });
      const adminPort = await findFreePort();
      await meter.forward(adminPort, need(nodes[0]).plan.adminPort);
      const federation = new RunningFederation(world, nodes, proposal, home);
      return new Scene(federation, meter, `http://127.0.0.1:${String(adminPort)}`, scale);
    } catch (error) {
      await world.close();
      await meter.close();
      throw error;
    }
  }

  async close(): Promise<void> {
    await this.federation.close();
    await this.meter.close();
  }

  countOf(what: keyof typeof USUAL): number {
    return USUAL[what] * this.scale;
  }

  /** A path that nothing else has. */
  path(name: string): string {
    return this.federation.world.path(`${String(++this.#names)}-${name}`);
  }

  async device(context?: ClientContext): Promise<Device> {
    return { name: `device-${String(++this.#names)}`, state: (await context?.store.load()) ?? null };
  }

  jobOf(prepared: Owner & Partial<Job>): Job {
    return { ...prepared, invite: this.federation.plainInvite(), nodeFolder: this.federation.at(1).folder };
  }

  /** Each of her items is a wallet with a sentence and an heir. */
  async owner(role: Role = 'owner'): Promise<Owner> {
    const owner = this.#owners.get(role) ?? (await this.#enrol(WAITS.includes(role) ? LIMITS.recoveryDelaySeconds : 0));
    this.#owners.set(role, owner);
    return owner;
  }

  async #enrol(delaySeconds: number): Promise<Owner> {
    const [context, identity] = [await claims.joinedDevice(this.federation), claims.newIdentity()];
    const { named, told } = await nameExecutors(context, [{ identity: HEIR }]);
    const settings = {
      identity,
      memorable: MEMORABLE,
      invite: this.federation.plainInvite(),
      policy: { delaySeconds },
      inheritance: { phrase: null, policy: { ...DEFAULT_INHERITANCE, executors: named } },
      plan: { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, contact: PHONE }, executors: told },
    };
    const wallet = { mnemonic: SEED, invites: [encodeBech32m('fed1', new Uint8Array(40).fill(1))], app: APP };
    const wallets = Array.from({ length: this.countOf('items') }, (_, walletNumber) => ({ ...wallet, walletNumber }));
    const items = [];
    for (const each of wallets) items.push(await protectWallet(context, { ...settings, wallet: each }));
    const { federationId, backupId } = need(items[0]);
    return { device: await this.device(context), identity, federationId, backupId, wallets };
  }

  /** An owner whose items are locked by her name, so that her kit lists them. */
  async member(): Promise<Owner> {
    const [context, identity] = [await claims.joinedDevice(this.federation), claims.newIdentity()];
    const secrets = [{ label: 'Savings', kind: 'bip39', bytes: SecretBytes.from(utf8(SEED)) }];
    const request = { identity, remembersName: true, lock: 'name', contact: PHONE, secrets } as const;
    const { backupId } = await enrol(context, request);
    const { federationId } = await openFederation(context);
    for (let items = 1; items < this.countOf('items'); items++) await enrol(context, request);
    return { device: await this.device(context), identity, federationId, backupId, wallets: [] };
  }

  /** Her recovery on a new device, which a quorum has approved. */
  async recovery(role: Role): Promise<Claim> {
    const owner = await this.owner(role);
    const claim = await claims.claimAs(this.federation, owner.identity, { approvedBy: QUORUM });
    await claims.untilApproved(this.federation, claim, ALL);
    if (!WAITS.includes(role)) await claims.untilReleasable(claim);
    return { ...owner, device: await this.device(claim.device), claimId: claim.claimId };
  }

  /** An heir's claim, which guardians have admitted. With `isApproved`, all items are ready to open. */
  async inheritance(isApproved: boolean): Promise<Claim> {
    const { federation } = this;
    const owner = await this.owner(isApproved ? 'deceased' : 'owner');
    const dead = isApproved ? owner.identity : claims.newIdentity();
    const { claimId, device } = await claims.claimAs(federation, dead, { heir: { identity: HEIR } });
    await claims.untilKnown(federation, claimId, ALL);
    await federation.at(1).post(`/admin/v1/cases/${claimId}/admission`);
    if (isApproved) {
      await claims.approveHeirs(federation, QUORUM, { claimId, dead, heir: HEIR });
      const backupIds = await waitFor('all items to be found', async () => {
        const { backups } = await claims.caseOn(federation, 1, claimId);
        return backups.length === owner.wallets.length && backups.map(({ backupId }: Answer) => backupId);
      });
      await claims.matchHeirs(federation, QUORUM, claimId, backupIds);
      await waitFor('all items to be ready', async () => {
        const { backups } = await claimStatus(device);
        return backups.filter(({ status }) => status === 'releasable').length === backupIds.length;
      });
    }
    return { ...owner, device: await this.device(device), claimId };
  }

  async file(name: string, content: string | Uint8Array): Promise<string> {
    const path = this.path(name);
    await writeFile(path, content);
    return path;
  }

  documents(): Promise<string[]> {
    const content = () =>
      Buffer.concat([Buffer.from('%PDF-1.4\n'), randomBytes(DOCUMENT_BYTES), Buffer.from('\n%%EOF')]);
    return Promise.all(Array.from({ length: this.countOf('documents') }, () => this.file('paper.pdf', content())));
  }

  async shareFiles(): Promise<string[]> {
    const files = QUORUM.map(() => this.path('guardian.wkshare'));
    for (const [at, file] of files.entries())
      await mustSucceed(
        'guardian',
        'backup',
        '--dir',
        this.federation.at(at + 1).folder,
        '--out',
        file,
        '--unencrypted',
      );
    return files;
  }

  /** Opens claims that wait for the first guardian's vote, and returns the last. */
  async openCases(count: number): Promise<Pick<Claim, 'claimId' | 'identity'>> {
    const opened = [];
    while (opened.length < count) {
      const identity = claims.newIdentity();
      const { code } = await this.federation.at(1).post('/admin/v1/admission-codes');
      const { claimId } = await claims.claimAs(this.federation, identity, { admissionCode: code });
      opened.push({ claimId, identity });
    }
    return need(opened.at(-1));
  }

  /** Brings the first guardian's list to this length. Nobody on it has a slip. */
  async listMembers(count: number): Promise<void> {
    const member = (number: number) => ({
      surname: `Member ${String(number).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)))}`,
      givenNames: 'Ada',
      dateOfBirth: '1980-01-31',
      phone: `+254712${String(number).padStart(6, '0')}`,
    });
    for (let first = 0; first < count; first += 100) {
      const members = Array.from({ length: Math.min(100, count - first) }, (_, at) => member(first + at));
      await this.federation.at(1).post('/admin/v1/member-list', { members });
    }
  }
}
