/** `npm run release:surface`: brings the record of the public surface up to date, unless the change is incompatible. */
import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { CURRENT_RECORD, readLists, updateRecord } from './surface/snapshot.js';

try {
  parseArgs({ options: {} });
  updateRecord(CURRENT_RECORD, await readLists(ROOT));
  process.stdout.write(`Recorded ${relative(ROOT, CURRENT_RECORD)}. Commit it.\n`);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
