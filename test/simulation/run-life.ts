import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import type { Coverage } from './coverage.js';
import { Violation } from './invariants/violation.js';
import { Life } from './life.js';
import { clearMemoized } from './world/caches.js';
import { Federation, type Size } from './world/federation.js';
import { Network } from './world/network.js';
import { seedRandomness } from './world/randomness.js';
import { resetTime } from './world/virtual-time.js';

export interface Script {
  readonly size: Size;
  /** Whether the federation is founded before its guardians upgrade. */
  readonly beginsInSuite1?: boolean;
  /** Whether its guardians have never had a copy, as in a real new federation. */
  readonly beginsWithoutCopies?: boolean;
  play(life: Life): Promise<void>;
}

export interface RunOptions {
  /** Holds `template.db`, and gets the nodes' folders. */
  readonly folder: string;
  readonly coverage: Coverage;
  readonly ignored: readonly string[];
  /** Whether to print each command as it runs, and the nodes' logs between them. */
  readonly verbose: boolean;
  readonly logs: boolean;
  /** Ends a life with an error once its story is longer. */
  readonly maxEvents?: number;
}

export interface Outcome {
  readonly size: Size;
  readonly story: readonly string[];
  /** Null if the life passed. */
  readonly failure: string | null;
}

/** Founds a federation, plays a script in it, and removes it. */
export async function runLife(script: Script, seed: number, options: RunOptions): Promise<Outcome> {
  resetTime();
  clearMemoized();
  seedRandomness(seed);
  options.coverage.beginLife();
  const folder = mkdtempSync(join(options.folder, 'life-'));
  const template = join(options.folder, 'template.db');
  const federation = new Federation(script.size, {
    folder,
    template,
    network: new Network(),
    log: options.logs ? console.log : null,
  });
  federation.isUpgraded = script.beginsInSuite1 !== true;
  const story: string[] = [];
  const onStep = (line: string): void => {
    if (story.push(line) > (options.maxEvents ?? Infinity)) throw new Error('the life is too long');
    if (options.verbose || options.logs) console.log(line);
  };
  const life = new Life(federation, { ...options, onStep });
  // It would end a real node's process.
  const unhandled: unknown[] = [];
  const onUnhandled = (error: unknown): number => unhandled.push(error);
  process.on('unhandledRejection', onUnhandled);
  try {
    await federation.found(script.beginsWithoutCopies !== true);
    await script.play(life);
    await life.finishReshare();
    if (unhandled.length > 0) throw new Error('unhandled rejection', { cause: unhandled[0] });
    return { size: script.size, story, failure: null };
  } catch (error) {
    return { size: script.size, story, failure: describe(error) };
  } finally {
    life.reshare?.abandon();
    await federation.stop();
    process.off('unhandledRejection', onUnhandled);
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Commands ask only for what the protocol grants, so an error that they do not expect is a failure too. */
function describe(error: unknown): string {
  if (error instanceof Violation) return error.message;
  return `unexpected error: ${error instanceof Error ? error.message : ''}\n${inspect(error, { depth: 4 })}`;
}
