// Counts the outcomes of a run.
import type { Risk } from './risks.js';
import type { Outcome } from './search.js';
import type { Sample } from './shares.js';

export class Tally {
  total = 0;
  failed = 0;
  #served = 0;
  #withRisk = 0;
  #lastSeed: number | undefined;
  /** By accepted risk, the number of histories in which it came true. */
  readonly risks = new Map<Risk, number>();

  add({ failure, served, risks, seed }: Outcome): void {
    this.total += 1;
    this.failed += Number(failure !== null);
    this.#served += served;
    this.#withRisk += Number(risks.length > 0);
    this.#lastSeed = seed;
    for (const risk of risks) this.risks.set(risk, (this.risks.get(risk) ?? 0) + 1);
  }

  get sample(): Sample {
    return { histories: this.total, risks: Object.fromEntries(this.risks) };
  }

  progress(): string {
    const { user, system } = process.cpuUsage();
    const reached = this.#lastSeed === undefined ? '' : `, up to seed ${this.#lastSeed}`;
    return `${this.total} played, ${this.failed} failed, ${Math.round((user + system) / 1e6)} s of CPU${reached}`;
  }

  summary(): string {
    const share = (count: number, name: string): string =>
      `${String(count).padStart(8)} ${((100 * count) / Math.max(1, this.total)).toFixed(1).padStart(5)}% ${name}`;
    return [
      `${String(this.#served).padStart(8)} secrets that reached the rightful person`,
      ...[...this.risks].sort().map(([risk, count]) => share(count, `accepted: ${risk}`)),
      share(this.#withRisk, 'ended in any accepted risk'),
      `${this.total - this.failed} of ${this.total} histories passed`,
    ].join('\n');
  }
}
