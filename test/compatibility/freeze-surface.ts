/** `npm run release:surface [-- --name NAME] [--from CHECKOUT]`: records the public surface of a release, under its version. */
import { readFileSync, realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { recordSurface } from './surface/snapshot.js';

try {
  const { values } = parseArgs({ options: { name: { type: 'string' }, from: { type: 'string', default: ROOT } } });
  const checkout = realpathSync(values.from);
  const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { version: string };
  const folder = await recordSurface(checkout, values.name ?? version);
  process.stdout.write(`Recorded ${relative(ROOT, folder)}. Commit it.\n`);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
