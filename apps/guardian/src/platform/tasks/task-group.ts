const MAX_TASKS = 16;
/** Verifying this many statements blocks the event loop for about a tenth of a second. */
const MAX_STATEMENTS = 256;
const MAX_BYTES = 2_000_000;

/** The statements that a task verifies, and the payload bytes that it holds in memory. */
export interface TaskSize {
  readonly statements: number;
  readonly bytes: number;
}

/**
 * Collects small tasks and starts them together, so that the write queue commits their writes in one transaction. A large task runs
 * alone. Call {@link flush} after the last one.
 */
export class TaskGroup {
  #tasks = new Map<string, () => Promise<void>>();
  #size: TaskSize = { statements: 0, bytes: 0 };

  /**
   * @param key - Tasks with the same key never overlap, and run in the order in which they were added.
   * @throws As {@link flush}.
   */
  async add(key: string, size: TaskSize, task: () => Promise<void>): Promise<void> {
    if (this.#tasks.has(key) || isTooLarge(sumOf(this.#size, size))) await this.flush();
    this.#tasks.set(key, task);
    this.#size = sumOf(this.#size, size);
    if (this.#tasks.size === MAX_TASKS || isTooLarge(this.#size)) await this.flush();
  }

  /** @throws The first failure, once every task has ended. */
  async flush(): Promise<void> {
    const tasks = [...this.#tasks.values()];
    this.#tasks = new Map();
    this.#size = { statements: 0, bytes: 0 };
    for (const result of await Promise.allSettled(tasks.map((task) => task())))
      if (result.status === 'rejected') throw result.reason;
  }
}

const isTooLarge = ({ statements, bytes }: TaskSize): boolean => statements > MAX_STATEMENTS || bytes > MAX_BYTES;
const sumOf = (a: TaskSize, b: TaskSize): TaskSize => ({
  statements: a.statements + b.statements,
  bytes: a.bytes + b.bytes,
});
