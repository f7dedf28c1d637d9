// The world of real nodes and the real client.
import { openClaim, readState, withdrawClaim } from '@wardkeep/client/internal';
import { type SigningKey, signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import { buildAttemptRequest, encodeBodyWhole } from '@wardkeep/protocol/internal';
import type { FederationId, SealedConfig, StatementId } from '@wardkeep/protocol/internal';
import type { Federation } from '../../simulation/world/federation.js';
import type { Guardian } from '../../simulation/world/guardian.js';
import { Reshare } from '../../simulation/world/reshare.js';
import { readPieces } from '../../simulation/world/storage.js';
import { skip } from '../../simulation/world/virtual-time.js';
import {
  type Change,
  type Claim,
  DAY,
  type Ending,
  type Match,
  type Recovery,
  type Signer,
  type Version,
  type World,
} from '../world.js';
import { Devices, identityOf } from './devices.js';
import { Operators, settle } from './operators.js';

/** Above every limit. A guardian that would serve the claim responds with `PATH_LOCKED`, and no guess is spent. */
const PROBE_ATTEMPT = 1000;
/** The second is the response on a path without words. */
const WOULD_SERVE = ['PATH_LOCKED', 'ATTEMPTS_TOO_MANY'];

export class NodeWorld implements World {
  readonly #devices: Devices;
  readonly #operators: Operators;
  readonly #ended = new Set<Claim>();
  readonly #expiries = new Map<Claim, number>();
  readonly #sessions = new Map<Claim, { readonly key: SigningKey; readonly federationId: FederationId }>();

  constructor(private readonly federation: Federation) {
    this.#devices = new Devices(federation);
    this.#operators = new Operators(federation, this.#devices);
  }

  get now(): number {
    return Date.now();
  }

  async wait(ms: number): Promise<void> {
    const saver = this.federation.guardians[0]!;
    if (ms >= DAY && saver.shareFile === null) await saver.saveShareFile();
    skip(ms);
    await settle();
  }

  async #settled<T>(operation: Promise<T>): Promise<T> {
    const result = await operation;
    await settle();
    return result;
  }

  copyDevice = (from: string, to: string) => this.#devices.copy(from, to);

  async sign(signer: Signer, item: string, change: Change) {
    const versions = [...this.#devices.manifestIds.keys()].filter((each) => each.item === item);
    if (versions.length > 0 && !(await this.holds(versions.at(-1)!))) return null;
    return this.#settled(this.#devices.sign(signer, item, change));
  }

  choose: World['choose'] = (...args) => this.#settled(this.#devices.choose(...args));
  veto = (signer: Signer, item: string, claim: Claim) =>
    this.#settled(this.#devices.veto(signer, item, this.#operators.claimIds.get(claim)!));

  async open(claim: Claim, match: Match | null): Promise<void> {
    const { names, claimant, diedAt, continues } = claim;
    const context = await this.#devices.get(claim.id);
    const heir = {
      identity: identityOf(claimant),
      otherNames: names.slice(1).map(identityOf),
      continues: continues && this.#operators.claimIds.get(continues),
    };
    const input = {
      identity: identityOf(names[0]!),
      contact: 'claimant@example.org',
      ...(diedAt !== undefined && { heir }),
    };
    this.#operators.claimIds.set(claim, (await this.#settled(openClaim(context, input))).claimId);
    const { keys, federationId } = (await readState(context)).claims.at(-1)!;
    this.#sessions.set(claim, { key: signingKeyPairFromSeed(keys!.signingSeed.reveal()), federationId });
    await this.#operators.approve(claim, match);
    if (diedAt === undefined) this.#expiries.clear();
  }

  correctDeath: World['correctDeath'] = (claim) => this.#operators.correctDeath(claim);
  matchBackups: World['matchBackups'] = (...args) => this.#operators.matchBackups(...args);
  trusted: World['trusted'] = (claim) => this.#devices.trusted(claim);
  openDoubted: World['openDoubted'] = (...args) => this.#settled(this.#devices.openDoubted(...args));
  match: World['match'] = (...args) => this.#operators.match(...args);

  async end(claim: Claim, how: Ending): Promise<void> {
    if (how === 'withdrawn') await this.#settled(withdrawClaim(await this.#devices.get(claim.id)));
    else await this.#operators.reject(claim, how === 'given up' ? { kind: 'given-up' } : undefined);
    this.#ended.add(claim);
  }

  /** A case is slow to read, so a claim that was live is taken to stay so until its expiry, or the next recovery. */
  async isLive(claim: Claim): Promise<boolean> {
    if (this.#ended.has(claim)) return false;
    if (this.now <= (this.#expiries.get(claim) ?? 0)) return true;
    const { status, expiresAt } = await this.#operators.read(claim);
    if (['rejected', 'withdrawn', 'expired'].includes(status) || expiresAt < this.now) this.#ended.add(claim);
    else this.#expiries.set(claim, expiresAt);
    return !this.#ended.has(claim);
  }

  async recover(claim: Claim, recovery: Recovery) {
    if (!(await this.#opens(this.federation.up.at(-1)!, claim, recovery.version))) return null;
    return this.#settled(this.#devices.recover(claim, recovery));
  }

  handOver: World['handOver'] = (...args) => this.#settled(this.#devices.handOver(...args));
  takeWills = (claim: Claim, wanted: readonly string[]) => this.#settled(this.#devices.takeWills(claim, wanted));
  tasks = (claim: Claim) => this.#operators.tasks(claim);
  isStopped = async (claim: Claim) => (await this.#operators.read(claim)).progress!.hasVeto;
  form: World['form'] = (...args) => this.#operators.form(...args);
  override: World['override'] = (...args) => this.#operators.override(...args);
  revoke: World['revoke'] = (...args) => this.#operators.revoke(...args);
  erase: World['erase'] = (...args) => this.#operators.erase(...args);

  /** In two reshares, so that a founder and newcomers serve together in between. */
  async replaceGuardians(): Promise<void> {
    const { federation } = this;
    const founders = [...federation.guardians];
    for (const leaving of [founders.slice(0, 2), founders.slice(2)]) {
      const joining: Guardian[] = [];
      while (joining.length < leaving.length) joining.push(await federation.recruit());
      const onLeftBehind = (count: number): void => {
        if (count > 0) throw new Error(`the reshare would leave ${count} versions behind`);
      };
      const plan = { leaving, joining, onLeftBehind };
      const reshare = new Reshare(federation, await Reshare.propose(federation, plan), plan);
      await reshare.runUntil('done');
      await reshare.finish();
      for (const guardian of federation.guardians) await federation.untilCaughtUp(guardian);
      for (const guardian of leaving) await guardian.discard();
    }
  }

  async restoreGuardian(): Promise<void> {
    const guardian = this.federation.guardians[0]!;
    if (guardian.shareFile === null) return;
    await guardian.restore();
    await this.federation.untilCaughtUp(guardian);
  }

  async #opens(guardian: Guardian, claim: Claim, version: Version): Promise<boolean> {
    const { key, federationId } = this.#sessions.get(claim)!;
    const { epoch, configId } = this.federation.current;
    const [manifestId, claimId] = [this.#devices.manifestIds.get(version)!, this.#operators.claimIds.get(claim)!];
    const path = claim.diedAt === undefined ? ('recovery' as const) : ('inheritance' as const);
    const fields = { configId: configId as StatementId, manifestId, claimId, path };
    const attempt = { ...fields, attempt: PROBE_ATTEMPT, alphaDigest: manifestId };
    const request = buildAttemptRequest(attempt, { federationId, epoch } as SealedConfig, key, this.now).text;
    const body = encodeBodyWhole({ request });
    const response = await guardian.serve('public', { method: 'POST', path: '/v1/attempts/ticket', body });
    return WOULD_SERVE.includes(response?.body.code);
  }

  /** A restored guardian lacks the shares of newer versions, so it only must not open more than the others. */
  async releasable(claim: Claim): Promise<string[][]> {
    const found = new Map<Guardian, string[]>();
    for (const guardian of this.federation.up) {
      found.set(guardian, []);
      for (const version of this.#devices.manifestIds.keys())
        if (claim.names.includes(version.name) && (await this.#opens(guardian, claim, version)))
          found.get(guardian)!.push(version.id);
    }
    const last = found.get(this.federation.up.at(-1)!)!;
    return [...found].map(([{ wasRestored }, ids]) => [...new Set([...ids, ...(wasRestored ? last : [])])].sort());
  }

  async holds(version: Version): Promise<boolean> {
    const manifestId = this.#devices.manifestIds.get(version)!;
    const held = await Promise.all(this.federation.up.map((guardian) => readPieces(guardian, 'share', new Set())));
    return held.filter((each) => each.get(manifestId) === true).length >= this.federation.size.t;
  }
}
