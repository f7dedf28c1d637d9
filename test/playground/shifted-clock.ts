import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';

/** Lets time pass for the nodes that this process starts from now on. A node has no switch for that, so Node.js preloads one. */
export class ShiftedClock {
  #skippedMs = 0;

  constructor(private readonly file: string) {
    const preloads = ['clock-shift', 'die-with-parent'].map(
      (name) => `--import=${pathToFileURL(join(ROOT, `test/faults/${name}.mjs`)).href}`,
    );
    process.env.NODE_OPTIONS = [process.env.NODE_OPTIONS ?? '', ...preloads].join(' ');
    process.env.WARDKEEP_TEST_CLOCK_FILE = file;
  }

  get skippedMs(): number {
    return this.#skippedMs;
  }

  now(): number {
    return Date.now() + this.#skippedMs;
  }

  skipTo(time: number): void {
    this.#shift(time - Date.now());
  }

  /** Returns to the real time. No node may be running, because it would see its clock jump back. */
  reset(): void {
    this.#shift(0);
  }

  #shift(skippedMs: number): void {
    this.#skippedMs = skippedMs;
    // A node that read a half-written file would jump back.
    writeFileSync(`${this.file}.new`, String(this.#skippedMs));
    renameSync(`${this.file}.new`, this.file);
  }
}
