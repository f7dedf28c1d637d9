import { type BeforeApplicationShutdown, Injectable } from '@nestjs/common';
import { RepeatingTask, type TaskOptions } from './repeating-task.js';

/** The order of a shutdown. The steps of one stage run together, and the next stage begins when all have ended. */
const STAGES = [
  // Aborts every task and every wait for another server, and waits for the tasks' current runs.
  'interrupt',
  // Waits for work that the tasks have started, such as deliveries.
  'drain',
  // Makes the last writes, wipes secrets and closes connections, now that no background work needs them.
  'close',
] as const;

type Stage = (typeof STAGES)[number];
type Step = () => Promise<void> | void;

/**
 * Owns the background tasks of one application, and ends them when the node stops, seals or unseals. No other provider
 * has a shutdown hook, because Nest would run the hooks in an order that depends on the imports between modules.
 */
@Injectable()
export class TaskRegistry implements BeforeApplicationShutdown {
  readonly #tasks = new Set<RepeatingTask>();
  readonly #steps: Record<Stage, Step[]> = { interrupt: [() => this.#stopTasks()], drain: [], close: [] };
  #isStopping = false;

  /** Creates a task, which first runs when it is poked. A task that is created after the shutdown began never runs. */
  create(options: TaskOptions): RepeatingTask {
    const task: RepeatingTask = new RepeatingTask(options, () => this.#tasks.delete(task));
    this.#tasks.add(task);
    if (this.#isStopping) void task.stop();
    return task;
  }

  onShutdown(stage: Stage, step: Step): void {
    this.#steps[stage].push(step);
  }

  /** @throws The first failure of a step, once every stage has run. */
  async beforeApplicationShutdown(): Promise<void> {
    const results: PromiseSettledResult<void>[] = [];
    for (const stage of STAGES)
      results.push(...(await Promise.allSettled(this.#steps[stage].map(async (step) => step()))));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  async #stopTasks(): Promise<void> {
    this.#isStopping = true;
    await Promise.all([...this.#tasks].map((task) => task.stop()));
  }
}
