import type { Statement, StatementResult } from './postgres-batch.js';

/** Bounds how many statements a result has to wait for. */
const MAX_BATCH_SIZE = 16;

/** Runs statements in order, and gives a promise for each. */
type Send = (statements: readonly Statement[]) => readonly Promise<StatementResult>[];

/** Collects the statements that are started before the process next waits for I/O, so that they can share a round trip. */
export class StatementCollector {
  #waiting: { readonly statement: Statement; readonly settle: (result: Promise<StatementResult>) => void }[] = [];

  constructor(private readonly send: Send) {}

  add(statement: Statement): Promise<StatementResult> {
    return new Promise((settle) => {
      const size = this.#waiting.push({ statement, settle });
      if (size === MAX_BATCH_SIZE) this.flush();
      // Called from a promise's continuation, `nextTick` runs after all other pending continuations.
      else if (size === 1) process.nextTick(() => this.flush());
    });
  }

  /** Sends the collected statements now. */
  flush(): void {
    const batch = this.#waiting;
    if (batch.length === 0) return;
    this.#waiting = [];
    for (const [at, result] of this.send(batch.map(({ statement }) => statement)).entries()) batch[at]?.settle(result);
  }
}

/** The result of one statement of a batch. */
export async function resultAt(batch: Promise<readonly StatementResult[]>, at: number): Promise<StatementResult> {
  const result = (await batch)[at];
  if (result === undefined) throw new Error('PostgreSQL returned fewer results than statements');
  return result;
}
