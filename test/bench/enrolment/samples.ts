import { performance } from 'node:perf_hooks';
import { collectGarbage } from '../frame/collect-garbage.js';
import { median } from '../frame/median.js';
import type { Figure } from '../frame/row.js';
import { countArgon2id } from './counted-argon2id.js';
import { canReadCpuTime, cpuTimeOf, ownCpuTime } from '../frame/cpu-time.js';

/** Milliseconds of one run. */
interface Sample {
  readonly elapsed: number;
  readonly deviceCpu: number;
  readonly guardiansCpu: number;
}

/** Times in milliseconds, by what was done. */
export class Samples {
  readonly #samples = new Map<string, Sample[]>();
  readonly #calls = new Map<string, number>();
  readonly #pids: readonly number[];

  /** @param pids - the guardians' processes, if their CPU time is wanted */
  constructor(pids: readonly number[] = []) {
    this.#pids = canReadCpuTime ? pids : [];
  }

  async time(name: string, work: () => Promise<unknown>): Promise<void> {
    collectGarbage();
    const calls = await countArgon2id(async () => {
      const [guardians, device, start] = [cpuTimeOf(this.#pids), ownCpuTime(), performance.now()];
      await work();
      const sample = {
        elapsed: performance.now() - start,
        deviceCpu: ownCpuTime() - device,
        guardiansCpu: cpuTimeOf(this.#pids) - guardians,
      };
      this.#samples.set(name, [...(this.#samples.get(name) ?? []), sample]);
    });
    if ((this.#calls.get(name) ?? calls) !== calls) throw new Error(`${name} makes now fewer, now more Argon2id calls`);
    this.#calls.set(name, calls);
  }

  figure(name: string): Figure {
    return { name, value: this.#median(name, 'elapsed'), unit: 'ms' };
  }

  /** Where the CPU time of an operation goes. `argon` names the run of its Argon2id calls alone. */
  cpuFigures(name: string, argon: string): Figure[] {
    if (this.#pids.length === 0) return [];
    const figure = (where: string, value: number): Figure => ({ name: `${name}: CPU ${where}`, value, unit: 'ms' });
    return [
      figure('of Argon2id alone', this.#median(argon, 'deviceCpu')),
      figure('of the device', this.#median(name, 'deviceCpu')),
      figure('of all guardians', this.#median(name, 'guardiansCpu')),
    ];
  }

  /** Leaves out the first round, which warms everything up. */
  #median(name: string, measure: keyof Sample): number {
    return median((this.#samples.get(name) ?? []).slice(1).map((sample) => sample[measure]));
  }

  has(name: string): boolean {
    return this.#samples.has(name);
  }

  callsOf(name: string): number {
    return this.#calls.get(name) ?? 0;
  }
}
