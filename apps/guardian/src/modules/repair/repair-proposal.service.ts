import { Injectable } from '@nestjs/common';
import {
  isPlainRefresh,
  type Membership,
  observeReplication,
  parseGuardianIndex,
  planRepair,
  type RepairAttempt,
  type RepairPlan,
  type RepairSignalBody,
  type RepairState,
  repairStateIn,
  type Replication,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { defineProblems } from '../../platform/problem/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { OperatorMailService } from '../notifications/mail/operator-mail.service.js';
import { ReshareRecordService } from '../reshare/state/reshare-record.service.js';
import { HealthStateRepository } from './health-state.repository.js';

const repairProblem = defineProblems<'NOTHING_TO_REPAIR'>({
  /** The last scrub found no backup that a refresh could restore. */
  NOTHING_TO_REPAIR: 409,
});

/** Tracks the need for a repairing refresh and which guardians consent to it. `planRepair` has the rules. */
@Injectable()
export class RepairProposalService {
  readonly #listeners: (() => void)[] = [];
  readonly #askedListeners: (() => void)[] = [];

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly state: HealthStateRepository,
    private readonly federation: FederationService,
    private readonly reshares: ReshareRecordService,
    private readonly mail: OperatorMailService,
  ) {}

  /** @param listener - Called when the plan may have changed. */
  onChanged(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** @param listener - Called when a peer agrees to a refresh for which this node has found no need. */
  onAsked(listener: () => void): void {
    this.#askedListeners.push(listener);
  }

  /** Records the result of a comparison, and notifies operators once under-replication is confirmed. */
  async observe(tx: Tx, configId: string, replication: Replication, unknown: readonly number[]): Promise<void> {
    const before = await this.#find(configId, tx);
    const after = observeReplication(before, replication, unknown, this.clock.now());
    await this.#save(tx, after);
    if (before.need?.notifiedAt === null && typeof after.need?.notifiedAt === 'number')
      await this.mail.notify(tx, 'repair');
  }

  /** Whether under-replication is still unconfirmed, or a peer reports it and this node does not. */
  async isUnsettled(): Promise<boolean> {
    const { id } = (await this.federation.current()).current;
    const { need } = await this.#find(id);
    if (need !== null) return need.notifiedAt === null;
    const signals = Object.values((await this.state.find('repair-signals')) ?? {});
    return signals.some(({ configId, hasNeed }) => configId === id && hasNeed);
  }

  /** Records the operator's consent. It holds until the next reshare, or until nothing needs repair. @throws ProblemError NOTHING_TO_REPAIR. */
  async consent(tx: Tx, configId: string): Promise<void> {
    const state = await this.#find(configId, tx);
    if (state.need === null)
      throw repairProblem(
        'NOTHING_TO_REPAIR',
        'the last comparison found no backup that a refresh can restore: run a scrub first',
      );
    await this.#save(tx, { ...state, need: { ...state.need, consentAt: this.clock.now() } });
  }

  async setAutomatic(tx: Tx, isAutomatic: boolean): Promise<void> {
    if (isAutomatic) await this.settings.save(tx, 'automatic-repair', '1');
    else await this.settings.remove(tx, 'automatic-repair');
    tx.afterCommit(() => this.#announce());
  }

  async isAutomatic(): Promise<boolean> {
    return (await this.settings.find('automatic-repair')) !== null;
  }

  async receiveSignal(peer: number, signal: RepairSignalBody): Promise<void> {
    if (JSON.stringify((await this.state.find('repair-signals'))?.[peer]) === JSON.stringify(signal)) return;
    await this.db.write(async (tx) => {
      await this.state.save(tx, 'repair-signals', { ...(await this.state.find('repair-signals', tx)), [peer]: signal });
    });
    this.#announce();
    const { id } = (await this.federation.current()).current;
    if (signal.isReady && signal.configId === id && (await this.#find(id)).need === null)
      for (const listener of this.#askedListeners) listener();
  }

  async plan(membership: Membership): Promise<RepairPlan> {
    const { id, guardians } = membership.current;
    const { index: self } = this.federation.self(membership);
    const signals = (await this.state.find('repair-signals')) ?? {};
    const others = guardians.map(({ index }) => index).filter((index) => index !== self);
    const peers = new Map(others.map((index) => [index, signals[index]?.configId === id ? signals[index] : null]));
    const own = { state: await this.#find(id), isAutomatic: await this.isAutomatic(), self };
    return planRepair({ ...own, peers, attempts: await this.#listAttempts(membership, self) }, this.clock.now());
  }

  async #listAttempts(membership: Membership, self: number): Promise<RepairAttempt[]> {
    const records = (await this.reshares.list()).filter((each) => each.membership.current.id === membership.current.id);
    return Promise.all(
      records.map(async ({ id, proposal: { body, successor }, certificate, standing }) => {
        const calledOff = await this.settings.find(`called-off/${id}`);
        const hasOwnKeys = this.federation.findSelf(successor)?.index === self;
        return {
          reshareId: id,
          deadline: body.deadline,
          isAborted: certificate?.decision === 'abort',
          calledOffAt: calledOff === null ? null : Number(calledOff),
          isSigned: standing.agreeing.includes(parseGuardianIndex(self)),
          isAcceptable: hasOwnKeys && isPlainRefresh(successor, membership),
        };
      }),
    );
  }

  async #find(configId: string, reader: Reads = this.db): Promise<RepairState> {
    return repairStateIn(await this.state.find('repair', reader), configId, this.clock.now());
  }

  async #save(tx: Tx, state: RepairState): Promise<void> {
    await this.state.save(tx, 'repair', state);
    tx.afterCommit(() => this.#announce());
  }

  #announce(): void {
    for (const listener of this.#listeners) listener();
  }
}
