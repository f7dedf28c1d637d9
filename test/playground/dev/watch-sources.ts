/** Decides when the nodes restart: after a compilation without errors, or a recorded migration. */
import { spawn } from 'node:child_process';
import { readFileSync, watch } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ensureGenerated } from '#scripts/ensure-built.mjs';
import { COMPILER, COMPILER_GC, ROOT } from '#scripts/processes.mjs';
import { fingerprintContent, listFiles } from '#scripts/stamp.mjs';
import { say } from '../run-playground.js';

const DIGESTS = 'prisma/migrations.sha256';
const NODE_CODE = ['libs/crypto/dist', 'libs/protocol/dist', 'apps/guardian/dist', 'apps/guardian/dist/generated'];
const UNBUNDLED = /^(?!.*bundle[/.]).*\.js$/;

/** Changes with everything that a node loads, but not with a spec or the client library. */
const fingerprintNode = (): string => fingerprintContent(ROOT, [DIGESTS, ...listFiles(ROOT, NODE_CODE, UNBUNDLED)]);

/** A node applies every migration that it finds, and refuses to start if one of them changes afterwards. */
function hasUnfinishedMigration(): boolean {
  const recorded = readFileSync(join(ROOT, DIGESTS), 'utf8');
  const migrations = listFiles(join(ROOT, 'prisma'), ['sqlite'], /migration\.sql$/);
  return migrations.some((path) => !recorded.includes(path));
}

/**
 * Starts the compiler's watcher, whose output Vite also reads.
 *
 * @param onState - called when a compilation starts or ends, with whether the output is complete and has no errors
 * @returns when the first compilation has ended
 */
function watchWithCompiler(onState: (isCompiled: boolean) => void): Promise<void> {
  const options = ['--build', '--watch', '--preserveWatchOutput', '--stopBuildOnErrors', '--checkers', '2'];
  const compiler = spawn(process.execPath, [COMPILER, ...options, 'apps/guardian', 'libs/client'], {
    cwd: ROOT,
    env: { ...COMPILER_GC, ...process.env },
    stdio: ['ignore', 'pipe', 'inherit'],
    // In a group of its own, so that one signal ends both the launcher and the native program.
    detached: true,
  });
  const stop = (): void => void process.kill(-compiler.pid!);
  process.once('exit', stop);
  compiler.once('exit', (code, signal) => {
    say(`playground: the compiler has ended (${code ?? signal})`);
    process.off('exit', stop).exit(1);
  });
  return new Promise((resolve) => {
    createInterface({ input: compiler.stdout }).on('line', (line) => {
      if (line === '') return;
      say(line);
      onState(line.includes('Found 0 errors'));
      if (line.includes('Watching for file changes')) resolve();
    });
  });
}

/** @returns once every later change will be noticed */
export async function watchSources(restartNodes: () => Promise<void>): Promise<void> {
  let started = fingerprintNode();
  let isCompiled = false;
  let previous = Promise.resolve();
  const inTurn = (work: () => Promise<void>): void => {
    previous = previous.then(work).catch((error: Error) => say(`${error.message}\nwaiting for the next change`));
  };
  const restartIfChanged = async (): Promise<void> => {
    if (!isCompiled) return;
    const current = fingerprintNode();
    if (current === started) return;
    if (hasUnfinishedMigration()) throw new Error('the guardians restart after: npm run migration -- --record');
    started = current;
    await restartNodes();
  };
  watch(join(ROOT, 'prisma'), () => {
    inTurn(ensureGenerated);
    inTurn(restartIfChanged);
  });
  await watchWithCompiler((state) => {
    isCompiled = state;
    inTurn(restartIfChanged);
  });
}
