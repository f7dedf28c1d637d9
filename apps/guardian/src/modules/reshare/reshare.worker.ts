import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  isReshareType,
  planReshare,
  type ReshareAction,
  type ReshareLocalState,
  type ReshareRecord,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { StatementStoreService } from '../statements/statement-store.service.js';
import { ReplicationLeaseService } from '../replication/replication-lease.service.js';
import { ReshareActionsService } from './reshare-actions.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';

const EVERY_MS = 5000;
/** Polling interval while the coordinator waits for new guardians to compute their shares. */
const SOON_MS = 500;
/** Debounced, because statements arrive in bursts. */
const DEBOUNCE_MS = 50;

type Lane = 'control' | 'bulk';

/**
 * Runs the actions that `planReshare` derives for every reshare. They are idempotent, so interrupted work resumes here.
 * Bulk work has its own task, so that a large amount of dealing cannot delay a guardian's vote.
 */
@Injectable()
export class ReshareWorker implements OnApplicationBootstrap {
  readonly #control: RepeatingTask;
  readonly #bulk: RepeatingTask;

  constructor(
    private readonly federation: FederationService,
    private readonly keystore: Keystore,
    private readonly clock: Clock,
    private readonly readiness: ReadinessGuardService,
    private readonly lease: ReplicationLeaseService,
    private readonly store: StatementStoreService,
    private readonly reshares: ReshareRecordService,
    private readonly actions: ReshareActionsService,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    const onFailure = (error: unknown): void => this.#logFailure(error);
    this.#control = taskRegistry.create({ work: () => this.#runAll('control'), everyMs: EVERY_MS, onFailure });
    this.#bulk = taskRegistry.create({ work: () => this.#runAll('bulk'), everyMs: EVERY_MS, onFailure });
  }

  onApplicationBootstrap(): void {
    this.store.onNew(({ body }) => {
      if (isReshareType(body.type)) this.#poke(DEBOUNCE_MS);
    });
    this.federation.onChanged(() => this.#poke());
  }

  #poke(withinMs?: number): void {
    this.#control.poke(withinMs);
    this.#bulk.poke(withinMs);
  }

  async #runAll(lane: Lane): Promise<void> {
    const records = await this.reshares.list();
    if (records.length === 0 || !(await this.lease.isHeld())) return;
    for (const record of records) await this.#isolate(() => this.#run(record, lane));
  }

  /**
   * Runs each action at most once, and plans again after each, because state can change while one runs. A change of phase ends the
   * run, because the record may be stale after it. The next run starts the new phase.
   */
  async #run(record: ReshareRecord, lane: Lane): Promise<void> {
    const replan = async () => planReshare(record, await this.#readLocalState(record), this.clock.now());
    const done = new Set<ReshareAction['type']>();
    const first = await replan();
    for (let plan = first; plan.phase === first.phase; plan = await replan()) {
      const action = plan[lane].find(({ type }) => !done.has(type));
      if (action === undefined) return;
      done.add(action.type);
      const execute = (): Promise<void> => this.actions.execute(record, action, () => this.#control.poke(SOON_MS));
      await (action.isIsolated ? this.#isolate(execute) : execute());
    }
  }

  async #readLocalState({ id, agreed, membership: { current: old } }: ReshareRecord): Promise<ReshareLocalState> {
    const { federation, keystore, readiness } = this;
    const membership = await federation.current();
    const { epochs } = keystore;
    return {
      configId: membership.current.id,
      hasStoredSuccessor: membership.agreed !== null,
      oldSigningKey: epochs.includes(old.epoch) ? encodeBase64url(keystore.signingKey(old.epoch).publicKey) : null,
      oldIndex: federation.findSelf(old)?.index ?? null,
      newIndex: agreed === null ? null : (federation.findSelf(agreed)?.index ?? null),
      isInformed: readiness.isInformed,
      isActing: readiness.isReady,
      lacksParts: federation.lacksPartsOf(id),
      openEpochs: epochs.filter((epoch) => keystore.opensEpoch(epoch)),
    };
  }

  /** Logs a failure and carries on. The next run tries the work again. */
  async #isolate(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.#logFailure(error);
    }
  }

  #logFailure(error: unknown): void {
    this.log.error({ err: error }, 'reshare step failed');
  }
}
