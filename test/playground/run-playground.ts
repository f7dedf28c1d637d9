/** Four nodes with sample people, behind one link (docs/adr/development.md). */
import { join } from 'node:path';
import { DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import { makeScratch } from '../demo/scratch-folder.js';
import { servePlayground, type PageServers } from './serve-playground.js';
import { ShiftedClock } from '@wardkeep/cli/dist/trial/shifted-clock.js';
import { Stage } from './stage.js';

const PLAN = { guardians: 4, recoverThreshold: 3, approvalThreshold: 3, delaySeconds: 7 * 86_400 };
export const say = (what: string): void => void process.stderr.write(`${what}\n`);

/** The steps that `npm run dev` adds. */
interface Development {
  /** Runs before the nodes start. */
  prepare(federation: DevFederation): Promise<PageServers>;
  /** Runs once the page is served. */
  watch(federation: DevFederation): Promise<void>;
}

/** Runs the playground until Ctrl-C, and then ends the process. */
export async function runPlayground(development?: Development): Promise<never> {
  try {
    if (process.argv.length > 2) throw new Error('it takes no options; `npm run federation -- --help` has some');
    const scratch = makeScratch('playground');
    const clock = new ShiftedClock(join(scratch.folder, 'clock'));
    say('starting four guardians …');
    const federation = await DevFederation.make({ ...PLAN, folder: scratch.folder });
    scratch.atEnd(() => federation.killNow());
    const servers = await development?.prepare(federation);
    const link = await servePlayground(await Stage.open(federation, clock, say), servers);
    await development?.watch(federation);
    process.stdout.write(
      `\nOpen ${link}\n\nThe playground is no place for real secrets. Ctrl-C stops it and erases its guardians.\n`,
    );
    await scratch.untilStopped();
    process.exit(0);
  } catch (error) {
    say(`playground: ${error instanceof Error ? error.message : String(error)}`);
    process.exit(1);
  }
}
