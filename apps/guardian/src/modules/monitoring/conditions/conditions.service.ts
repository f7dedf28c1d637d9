import { hostname } from 'node:os';
import { type BeforeApplicationShutdown, Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { CONDITION_IDS, CONDITIONS, type ConditionsResponse, type ConditionView } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { AlertService } from './alert.service.js';
import { ConditionStateRepository } from './condition-state.repository.js';
import {
  advance,
  CONDITION_CHECKS,
  type ConditionCheck,
  type ConditionStates,
  needsSaving,
  type Observations,
  type Observer,
} from './condition-state.js';

const EVERY_MS = 30_000;
/** Lets the first requests to peers finish. */
const FIRST_MS = 5000;

/** Evaluates the health conditions (docs/reference/conditions.md), and alerts operators when one is raised or clears. */
@Injectable()
export class ConditionsService implements OnApplicationBootstrap, BeforeApplicationShutdown {
  /** Serialized, so that an older observation cannot overwrite a newer one. */
  readonly #updates = new SerialQueue();
  readonly #task = new RepeatingTask({
    work: () => this.update(),
    everyMs: EVERY_MS,
    retryMs: EVERY_MS,
    onFailure: (error) => this.log.error({ err: error }, 'cannot update the health conditions'),
  });
  #startedAt: number;

  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly config: NodeConfig,
    private readonly states: ConditionStateRepository,
    private readonly alerts: AlertService,
    @Inject(CONDITION_CHECKS) private readonly checks: readonly ConditionCheck[],
    @Inject(LOG) private readonly log: Log,
  ) {
    this.#startedAt = clock.now();
  }

  onApplicationBootstrap(): void {
    this.#task.poke(FIRST_MS);
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.#task.stop();
  }

  /** The conditions as of now. It waits for no write and no peer, so it also works on a full disk. */
  async show(): Promise<ConditionsResponse> {
    const observations = await this.#observe();
    const observer = this.#observer();
    const stored = await this.states.find();
    const { states } = advance(stored, observations, observer);
    // Alerts and hold-downs follow at once what an operator has been shown.
    if (CONDITION_IDS.some((id) => states[id]?.isRaised !== stored[id]?.isRaised)) this.#task.poke();
    return { checkedAt: observer.now, raised: viewsOf(states, true), pending: viewsOf(states, false) };
  }

  /** Stores the conditions as of now. A change and its alerts are one transaction, so only one process announces it. */
  update(): Promise<void> {
    return this.#updates.run(async () => {
      const observations = await this.#observe();
      const stored = await this.states.find();
      if (
        !needsSaving(
          stored,
          advance(stored, observations, this.#observer()).states,
          this.database.provider !== 'sqlite',
        )
      )
        return;
      const announced = await this.database.write(async (tx) => {
        const { states, changes } = advance(await this.states.find(tx), observations, this.#observer());
        await this.states.save(tx, states);
        if (changes.length > 0) await this.alerts.announce(tx, changes);
        return changes;
      });
      for (const { id: condition, event, finding } of announced) {
        if (event === 'raised') this.log.warn({ condition, detail: finding.detail }, 'health condition raised');
        else this.log.info({ condition }, 'health condition cleared');
      }
    });
  }

  /** A failing check leaves its own conditions as they were, and does not silence the others. */
  async #observe(): Promise<Observations> {
    const observations: Observations = {};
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
