/** `npm run release:surface [-- --name NAME] [--from CHECKOUT]`: records the public surface of a release. */
import { execFileSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { recordSurface } from './surface/snapshot.js';

/** The commit of a checkout whose programs and packages have no uncommitted change. */
function commitOf(checkout: string): string {
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: checkout, encoding: 'utf8' }).trim();
  if (git('status', '--porcelain', '--', 'apps', 'libs') !== '')
    throw new Error('apps or libs have uncommitted changes: commit them first');
  return git('rev-parse', '--short=8', 'HEAD');
}

try {
  const { values } = parseArgs({ options: { name: { type: 'string' }, from: { type: 'string', default: ROOT } } });
  const checkout = realpathSync(values.from);
  const folder = await recordSurface(checkout, values.name ?? commitOf(checkout));
  process.stdout.write(`Recorded ${relative(ROOT, folder)}. Commit it.\n`);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
