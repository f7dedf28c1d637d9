import { hostname } from 'node:os';
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import {
  CONDITION_IDS,
  type ConditionId,
  CONDITIONS,
  type ConditionsResponse,
  type ConditionView,
} from '@wardkeep/operator';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import type { StorageFault } from '../../../platform/database/storage-fault.js';
import { DatabaseReadiness } from '../../../platform/health/database-readiness.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { AlertChannelsService } from './alert-channels.service.js';
import { AlertService } from './alert.service.js';
import { ConditionStateRepository } from './condition-state.repository.js';
import {
  advance,
  CONDITION_CHECKS,
  type ConditionChange,
  type ConditionCheck,
  type ConditionState,
  type ConditionStates,
  finding,
  listChanged,
  type Observations,
  type Observer,
} from './condition-state.js';

const EVERY_MS = 30_000;
/** Lets the first requests to peers finish. */
const FIRST_MS = 5000;

const FAULTS: Readonly<Record<StorageFault, string>> = {
  DISK_FULL: "The database's disk is full.",
  DATABASE_READ_ONLY: 'The database is read-only.',
  DATABASE_UNAVAILABLE: 'The database is missing, damaged or does not respond.',
};

/** Evaluates the health conditions (docs/reference/conditions.md), and alerts operators when one is raised or clears. */
@Injectable()
export class ConditionsService implements OnApplicationBootstrap {
  /** Serialized, so that an older observation cannot overwrite a newer one. */
  readonly #updates = new SerialQueue();
  readonly #task: RepeatingTask;
  #startedAt: number;
  /** As last read or written. */
  #stored: ConditionStates = {};
  /** What has changed while the database could not be written; undefined for a condition that has cleared. */
  #unsaved = new Map<ConditionId, ConditionState | undefined>();

  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly config: NodeConfig,
    private readonly states: ConditionStateRepository,
    private readonly alerts: AlertService,
    private readonly channels: AlertChannelsService,
    private readonly storage: DatabaseReadiness,
    @Inject(CONDITION_CHECKS) private readonly checks: readonly ConditionCheck[],
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.update(),
      everyMs: EVERY_MS,
      retryMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'cannot update the health conditions'),
    });
    this.#startedAt = clock.now();
  }

  onApplicationBootstrap(): void {
    this.#task.poke(FIRST_MS);
  }

  /** The conditions as of now. It waits for no peer, and also works on a full disk or without the database. */
  async show(): Promise<ConditionsResponse> {
    const observations = await this.#observe();
    const stored = this.#withUnsaved(
      await this.states.find().catch((error: unknown) => {
        if (observations['database-failure'] === null) throw error;
        return this.#stored;
      }),
    );
    const observer = this.#observer();
    const { states } = advance(stored, observations, observer);
    // Alerts and hold-downs follow at once what an operator has been shown.
    if (CONDITION_IDS.some((id) => states[id]?.isRaised !== stored[id]?.isRaised)) this.#task.poke();
    return { checkedAt: observer.now, raised: viewsOf(states, true), pending: viewsOf(states, false) };
  }

  /** Advances the conditions to now, and announces their changes. */
  update(): Promise<void> {
    return this.#updates.run(async () => {
      const observations = await this.#observe();
      let changes: readonly ConditionChange[] | undefined;
      try {
        this.#stored = await this.states.find();
        await this.channels.read();
        if (observations['database-failure'] === null) changes = await this.#store(observations);
      } catch (error) {
        this.log.error({ err: error }, 'cannot store the health conditions');
      }
      changes ??= this.#keepInMemory(observations);
      for (const { id: condition, event, finding: found } of changes) {
        if (event === 'raised') this.log.warn({ condition, detail: found.detail }, 'health condition raised');
        else this.log.info({ condition }, 'health condition cleared');
      }
    });
  }

  /** A change and its alerts are one transaction, so only one process announces it. */
  async #store(observations: Observations): Promise<readonly ConditionChange[]> {
    const from = (stored: ConditionStates) => advance(this.#withUnsaved(stored), observations, this.#observer());
    const changed = listChanged(this.#stored, from(this.#stored).states, this.database.provider !== 'sqlite');
    if (changed.length === 0 && this.#unsaved.size === 0) return [];
    const { states, changes } = await this.database.write(async (tx) => {
      const next = from(await this.states.find(tx));
      await this.states.save(tx, next.states);
      if (next.changes.length > 0) await this.alerts.announce(tx, next.changes);
      return next;
    });
    this.#stored = states;
    this.#unsaved.clear();
    return changes;
  }

  #keepInMemory(observations: Observations): readonly ConditionChange[] {
    const { states, changes } = advance(this.#withUnsaved(this.#stored), observations, this.#observer());
    this.#unsaved = new Map(listChanged(this.#stored, states, false).map((id) => [id, states[id]]));
    if (changes.length > 0) this.alerts.announceDirectly(changes);
    return changes;
  }

  #withUnsaved(stored: ConditionStates): ConditionStates {
    return { ...stored, ...Object.fromEntries(this.#unsaved) };
  }

  /** A failing check leaves its own conditions as they were, and does not silence the others. */
  async #observe(): Promise<Observations> {
    const fault = await this.storage.findFault();
    const observations: Observations = { 'database-failure': fault && finding(FAULTS[fault]) };
    for (const check of this.checks) {
      try {
        Object.assign(observations, await check.observe());
      } catch (error) {
        this.log.error({ err: error, check: check.constructor.name }, 'health check failed');
      }
    }
    return observations;
  }

  #observer(): Observer {
    const now = this.clock.now();
    this.#startedAt = Math.min(this.#startedAt, now);
    const process = `${hostname()} ${this.config.folder} ${String(this.config.file.public.port)}`;
    return { process, startedAt: this.#startedAt, now };
  }
}

function viewsOf(states: ConditionStates, isRaised: boolean): ConditionView[] {
  return CONDITION_IDS.flatMap((id) => {
    const state = states[id];
    if (state?.isRaised !== isRaised) return [];
    const { severity, summary, remedy } = CONDITIONS[id];
    return { id, severity, summary, remedy, ...state.finding, since: state.since, isClearing: state.goneAt !== null };
  });
}
