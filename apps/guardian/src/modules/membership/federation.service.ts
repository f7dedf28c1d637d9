import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  hasGuardian,
  parseGuardianIndex,
  signStatement,
  verifyGuardianStatement,
  type Body,
  type Guardian,
  type GuardianStatement,
  type GuardianStatementType,
  type Membership,
  type ParsedStatement,
  type SealedConfig,
  type ProposedConfig,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import type { Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { RollbackService } from '../../platform/rollback/rollback.service.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { ConfigRepository } from './config.repository.js';
import { federationProblem } from './membership-problems.js';
import { MembershipRepository } from './membership.repository.js';

type CommonField = 'type' | 'version' | 'federationId' | 'epoch' | 'signer' | 'generation' | 'issuedAt';

const INSTANCE_TYPES: ReadonlySet<string> = new Set(['instance-claim', 'instance-acknowledgement']);

/** Holds the verified membership, locates this node in it, and signs and verifies guardian statements. */
@Injectable()
export class FederationService implements OnModuleInit {
  private membership: Membership | undefined;
  private mark: string | null = null;
  private lacking: string | null = null;
  /** Serialized, so that a slow read cannot overwrite the result of a later one. */
  private readonly refreshes = new SerialQueue();
  private readonly listeners: ((membership: Membership) => void)[] = [];

  constructor(
    private readonly memberships: MembershipRepository,
    private readonly configs: ConfigRepository,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly rollback: RollbackService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Loads the membership before anything is signed, because the keystore may hold keys that are not in force yet. */
  async onModuleInit(): Promise<void> {
    await this.refresh();
  }

  /** Returns the membership, or null before the founding ceremony ends. Queries the database until there is one. */
  async find(): Promise<Membership | null> {
    return this.membership ?? (await this.refresh());
  }

  /** @throws ProblemError NOT_SEALED before the founding ceremony ends. */
  async current(): Promise<Membership> {
    const membership = await this.find();
    if (membership === null) throw federationProblem('NOT_SEALED', 'this node is not part of a sealed federation yet');
    return membership;
  }

  /** Reloads membership and keys after the ceremony, an epoch transition or another process has changed them. */
  refresh(): Promise<Membership | null> {
    return this.refreshes.run(() => this.read());
  }

  private async read(): Promise<Membership | null> {
    const mark = await this.memberships.findMark();
    const known = await this.memberships.find();
    // A node without a federation also creates keys, when it is invited to join one.
    if (known !== null || mark !== this.mark) await this.keystore.refresh();
    if (known === null) {
      this.mark = mark;
      return null;
    }
    const found = this.withRecall(known);
    this.keystore.enterEpoch(found.current.epoch);
    this.mark = mark;
    this.lacking = await this.memberships.findLacking();
    this.membership = found;
    this.enterGenerations(found);
    for (const listener of this.listeners) listener(found);
    return found;
  }

  /** After a rollback the node accepts its own earlier statements from peers, whichever instance signed them. */
  private withRecall(membership: Membership): Membership {
    if (!this.rollback.isRolledBack) return membership;
    const recalls = this.findSelf(membership.current)?.index ?? null;
    return membership.with({ own: { ...membership.own, recalls } });
  }

  /** The node keeps signing with its known generation until peers have acknowledged a later one. */
  private enterGenerations(membership: Membership): void {
    const { agreed, chain } = membership;
    for (const config of [...chain.map((each) => each.config), ...(agreed === null ? [] : [agreed])]) {
      const self = this.findSelf(config);
      if (self !== null) this.keystore.enterGeneration(config.epoch, membership.generationOf(config.epoch, self.index));
    }
  }

  /** Whether another machine has replaced this one: peers have acknowledged an instance whose key this node lacks. */
  get isSuperseded(): boolean {
    if (this.membership === undefined) return false;
    const { current } = this.membership;
    const self = this.findSelf(current);
    const inForce = self === null ? null : this.membership.findKey(current, self);
    return inForce !== null && !this.keystore.signingKeyTexts(current.epoch).includes(inForce);
  }

  /**
   * Detects a node whose data predates a reshare in which its guardian stayed. The new keys are in no older share file or database
   * copy, so the node can never act. Indexes are not reused, which tells this apart from having left.
   *
   * @returns The epoch of the keys that it has; null for any other node.
   */
  findOutdatedEpoch(membership: Membership): number | null {
    const { current } = membership;
    const { index, epoch } = this.ownPosition(membership);
    return epoch < current.epoch && hasGuardian(current, index) ? epoch : null;
  }

  /** Whether this guardian missed the transition into the current epoch and has not received its parts yet. */
  get lacksParts(): boolean {
    const certificate = this.membership?.chain.at(-1)?.certificate ?? null;
    return certificate !== null && certificate.reshareId === this.lacking;
  }

  lacksPartsOf(reshareId: string): boolean {
    return this.lacking === reshareId;
  }

  /** @throws ProblemError INSTANCE_SUPERSEDED. */
  requireInstance(): void {
    if (!this.isSuperseded) return;
    const detail = 'another machine has replaced this one as guardian: see the federation page of the admin app';
    throw federationProblem('INSTANCE_SUPERSEDED', detail);
  }

  /** Starts {@link refreshIfChanged} without waiting. A failure is logged, and the next poll retries. */
  refreshInBackground(): void {
    this.refreshIfChanged().catch((error: unknown) => this.log.error({ err: error }, 'cannot read the membership'));
  }

  /** Refreshes if any process of this guardian has stored a membership change. */
  async refreshIfChanged(): Promise<void> {
    if (this.membership === undefined || (await this.memberships.findMark()) !== this.mark) await this.refresh();
  }

  /** Calls a listener on every refresh of the membership, and immediately if one is loaded. */
  onChanged(listener: (membership: Membership) => void): void {
    this.listeners.push(listener);
    if (this.membership !== undefined) listener(this.membership);
  }

  /** Finds this node among the guardians of a config of the chain, or of the agreed next one. */
  findSelf(config: ProposedConfig): Guardian | null {
    if (!this.keystore.epochs.includes(config.epoch)) return null;
    // Any generation matches: a restored node is the same guardian before and after peers acknowledge it.
    const own = this.keystore.signingKeyTexts(config.epoch);
    const isOwn = (guardian: Guardian): boolean =>
      own.includes(guardian.signingKey) || own.includes(this.membership?.findKeyInEpoch(config.epoch, guardian) ?? '');
    return config.guardians.find(isOwn) ?? null;
  }

  /** @throws ProblemError FEDERATION_MOVED if this node is not a guardian of the current config. */
  self(membership: Membership): Guardian {
    const found = this.findSelf(membership.current);
    if (found !== null) return found;
    const epoch = String(membership.current.epoch);
    throw federationProblem(
      'FEDERATION_MOVED',
      `this node is not a guardian in epoch ${epoch}: fetch the federation again`,
    );
  }

  /**
   * Call it before accepting data from a client or an operator: a departed guardian cannot push, and is about to erase what it has.
   *
   * @throws ProblemError FEDERATION_MOVED when this node is a guardian of neither the config in force nor the agreed one.
   */
  async requireNotDeparted(): Promise<void> {
    const membership = await this.find();
    if (membership === null || (membership.agreed !== null && this.findSelf(membership.agreed) !== null)) return;
    this.self(membership);
  }

  /** This node's identity towards peers: from the current config, else the agreed one, else the last that had it. */
  ownPosition(membership: Membership): { readonly index: number; readonly epoch: number; readonly signingKey: string } {
    const { current, agreed, chain } = membership;
    for (const config of [
      current,
      ...(agreed === null ? [] : [agreed]),
      ...chain.map((each) => each.config).toReversed(),
    ]) {
      const found = this.findSelf(config);
      if (found === null) continue;
      const signingKey = encodeBase64url(this.keystore.signingKey(config.epoch).publicKey);
      return { index: found.index, epoch: config.epoch, signingKey };
    }
    throw new Error('this node is not a guardian of its own federation');
  }

  /**
   * Rejects a write of data encrypted in a past epoch, which would become unreadable when that key is erased. Queries
   * the database, because another process of this guardian may have entered the next epoch.
   *
   * @param tx - The transaction that stores the data.
   * @throws ProblemError EPOCH_OVER.
   */
  async requireEpoch(tx: Tx, epoch: number): Promise<void> {
    if ((await this.configs.findEpoch(tx)) === epoch) return;
    throw federationProblem('EPOCH_OVER', `epoch ${epoch} is over: fetch the federation again`);
  }

  /**
   * Signs a statement as this guardian. Works in memory, so it can be called inside a transaction.
   *
   * @param config - Defaults to the current one. During a reshare, guardians also sign in the next or previous one.
   * @throws ProblemError NOT_SEALED, FEDERATION_MOVED; INSTANCE_SUPERSEDED, except for instance statements.
   */
  async sign<T extends GuardianStatementType>(
    type: T,
    fields: Omit<Body<T>, CommonField>,
    config?: SealedConfig,
  ): Promise<GuardianStatement<T>> {
    const membership = await this.current();
    const { federationId, epoch, id: configId } = config ?? membership.current;
    const { index } = (config === undefined ? null : this.findSelf(config)) ?? this.self(membership);
    if (!INSTANCE_TYPES.has(type)) this.requireInstance();
    const key = this.keystore.signingKey(epoch);
    const generation = this.keystore.generationOf(epoch);
    const body = {
      type,
      version: 1,
      federationId,
      epoch,
      signer: { role: 'guardian', index, key: encodeBase64url(key.publicKey) },
      generation,
      issuedAt: this.clock.now(),
      ...fields,
    };
    const by = { configId, epoch, index: parseGuardianIndex(index), generation };
    return Object.assign(signStatement<T>(body as unknown as Body<T>, key), { by }) as unknown as GuardianStatement<T>;
  }

  /**
   * Verifies that a guardian signed a statement in the current epoch (docs/protocol/membership.md).
   *
   * @throws ProtocolError as `verifyGuardianStatement`.
   */
  async verify<T extends GuardianStatementType>(statement: ParsedStatement<T>, type: T): Promise<GuardianStatement<T>> {
    const membership = await this.current();
    return verifyGuardianStatement(statement, type, membership, { configId: membership.current.id });
  }
}
