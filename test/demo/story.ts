import { table } from '@wardkeep/cli/dist/terminal/table.js';
import { performance } from 'node:perf_hooks';

/** The duration of one step. */
interface Timing {
  readonly what: string;
  readonly ms: number;
}

/** Prints the demo's narration and records the duration of each step. */
export class Story {
  readonly #timings: Timing[] = [];
  readonly #begun = performance.now();

  /** @param write - receives the output */
  constructor(private readonly write: (text: string) => void) {}

  /** Prints a section heading. */
  chapter(title: string): void {
    this.write(`\n▍ ${title}\n`);
  }

  /** Prints indented lines. */
  tell(...lines: readonly string[]): void {
    for (const line of lines) this.write(`  ${line}\n`);
  }

  /**
   * Runs a step and records its duration.
   *
   * @param what - the step's label in the table of timings
   */
  async time<T>(what: string, work: () => Promise<T>): Promise<T> {
    const begun = performance.now();
    const result = await work();
    this.#timings.push({ what, ms: performance.now() - begun });
    return result;
  }

  /** Shows the table of timings. */
  showTimings(): void {
    const rows = this.#timings.map(({ what, ms }) => [what, seconds(ms)]);
    const all = ['total', seconds(performance.now() - this.#begun)];
    this.chapter('Timings');
    this.write(`${table([...rows, all]).join('\n')}\n`);
  }
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2).padStart(6)} s`;
}
