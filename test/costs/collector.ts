import assert from 'node:assert/strict';
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { type BackupId, DEFAULT_INHERITANCE, EMPTY_PLAN, type FedimintWallet } from '@wardkeep/protocol/internal';
import { fedimintInvite } from '@wardkeep/testing/fedimint-invites';
import { settle } from '../interruptions/owner.js';
import type { Federation } from '../simulation/world/federation.js';
import { skip } from '../simulation/world/virtual-time.js';
import type { Line } from './line.js';

export const APP = 'Harbour';
export const MEMORABLE = 'the blue boat of her wallets';
export const HEIR = { surname: 'Keller', givenNames: 'Eva', dateOfBirth: '1990-01-01' };
const MNEMONIC = 'legal winner thank year wave sausage worth useful legal winner thank yellow';

export const walletOf = (walletNumber: number, federations = [0]): FedimintWallet => ({
  mnemonic: MNEMONIC,
  invites: federations.map((federation) => fedimintInvite({ federation, guardians: [0], form: 'fed1' })),
  app: APP,
  walletNumber,
});

/** An owner of some items, with the guardians and the latest claimant. */
export class Collector {
  device!: client.ClientContext;
  claimant!: client.ClientContext;
  claimId = '';
  readonly wallets: FedimintWallet[] = [];
  readonly backupIds: BackupId[] = [];
  readonly #digests = new Map<BackupId, string>();

  /** @param count - how many items she has once she has enrolled all */
  constructor(
    readonly federation: Federation,
    readonly line: Line,
    readonly count: number,
  ) {}

  get identity() {
    return { surname: 'Keller', givenNames: 'Ada', dateOfBirth: `${1950 + this.count}-01-01` };
  }

  get first(): BackupId {
    return this.backupIds[0]!;
  }

  /** Enrols one more item, which is left to her heir. */
  async add(kind: 'wallet' | 'by-name' | 'will'): Promise<void> {
    const device = (this.device ??= await this.line.newDevice());
    const { named, told } = await client.nameExecutors(device, [{ identity: HEIR }]);
    const request = {
      identity: this.identity,
      plan: { ...EMPTY_PLAN, executors: told },
      mail: 'ada@example.org',
      inheritance: { phrase: null, policy: { ...DEFAULT_INHERITANCE, executors: named } },
    };
    const wallet = walletOf(this.wallets.length);
    const secrets = [{ label: 'note', kind: 'text', bytes: SecretBytes.from(utf8('in the shed')) }];
    const lock = kind === 'will' ? { memorable: null } : { lock: 'name' as const };
    const { invite } = await client.findFederation(device, this.federation.up[0]!.url);
    const { backupId } = await (kind === 'wallet'
      ? client.protectWallet(device, { ...request, invite, wallet, memorable: MEMORABLE })
      : client.enrol(device, { ...request, ...lock, secrets, remembersName: true }));
    if (kind === 'wallet') this.wallets.push(wallet);
    this.backupIds.push(backupId);
    this.#digests.set(backupId, told[0]!.digest);
  }

  async addUpTo(count: number, kind: Parameters<Collector['add']>[0]): Promise<void> {
    while (this.backupIds.length < count) await this.add(kind);
  }

  async openClaim({ isHeir = false } = {}): Promise<void> {
    this.claimant = await this.line.newDevice();
    const input = { identity: this.identity, contact: '', ...(isHeir && { heir: { identity: HEIR } }) };
    ({ claimId: this.claimId } = await client.openClaim(this.claimant, input));
    await settle();
    if (isHeir) await this.atGuardians('POST', '/admission');
  }

  /** Has q guardians do the same with the case. */
  async atGuardians(method: string, path: string, body?: object): Promise<void> {
    for (const guardian of this.federation.guardians.slice(0, this.federation.size.q)) {
      await guardian.operate(method, `/cases/${this.claimId}${path}`, body);
      await settle();
    }
  }

  approve({ isHeir = false } = {}): Promise<void> {
    const vote = { decision: 'approve', identity: this.identity, method: 'in-person', documents: ['passport'] };
    const date = new Date(Date.now()).toISOString().slice(0, 10);
    const death = { names: [this.identity], date, check: 'register', independent: true };
    return this.atGuardians('POST', '/vote', isHeir ? { ...vote, identity: HEIR, death } : vote);
  }

  matchHeir(): Promise<void> {
    return this.atGuardians('POST', '/match', {
      seen: ['death', 'identity'].map((kind) => ({ kind, digest: null })),
      backups: [...this.#digests].map(([backupId, executorDigest]) => ({
        backupId,
        persons: [{ personId: this.claimId, executorDigest }],
      })),
    });
  }

  /** Lets the nodes catch up with their jobs too, so that those count for no operation. */
  async wait(days: number): Promise<void> {
    skip(days * 86_400_000);
    for (const guardian of this.federation.guardians) await this.federation.untilCaughtUp(guardian);
  }

  expectAll({ length }: readonly unknown[]): void {
    assert.equal(length, this.count);
  }
}
