/** Decides when the nodes restart: after a compilation without errors, or a recorded migration. */
import { readFileSync, watch } from 'node:fs';
import { join } from 'node:path';
import { ensureGenerated } from '#scripts/ensure-built.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { fingerprintContent, listFiles } from '#scripts/stamp.mjs';
import { say } from '../run-playground.js';
import { watchWithCompiler } from './watch-with-compiler.js';

const DIGESTS = 'prisma/migrations.sha256';
const NODE_CODE = [
  'libs/crypto/dist',
  'libs/protocol/dist',
  'libs/operator/dist',
  'apps/guardian/dist',
  'apps/guardian/dist/generated',
];
const SOURCES = [
  'libs/crypto/src',
  'libs/protocol/src',
  'libs/operator/src',
  'libs/client/src',
  'apps/guardian/src',
  'apps/guardian/src/generated',
];
const UNBUNDLED = /^(?!.*bundle[/.]).*\.js$/;

/** Changes with everything that a node loads, but not with a spec or the client library. */
const fingerprintNode = (): string => fingerprintContent(ROOT, [DIGESTS, ...listFiles(ROOT, NODE_CODE, UNBUNDLED)]);

/** A node applies every migration that it finds, and refuses to start if one of them changes afterwards. */
function hasUnfinishedMigration(): boolean {
  const recorded = readFileSync(join(ROOT, DIGESTS), 'utf8');
  const migrations = listFiles(join(ROOT, 'prisma'), ['sqlite'], /migration\.sql$/);
  return migrations.some((path) => !recorded.includes(path));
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
  await new Promise<void>((resolve) => {
    watchWithCompiler({
      root: ROOT,
      projects: ['apps/guardian', 'libs/client'],
      sources: SOURCES,
      print: say,
      onState(state) {
        isCompiled = state === 'compiled';
        inTurn(restartIfChanged);
        if (state !== 'busy') resolve();
      },
    });
  });
}
