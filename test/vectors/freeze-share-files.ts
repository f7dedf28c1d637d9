import { cryptoReady } from '@wardkeep/crypto/internal';
import { SHARE_FILE_FORMAT } from '@wardkeep/protocol/internal';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { enrolPerson } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { mustSucceed } from '../e2e/support/wardkeep.js';
import { ROOT } from '#scripts/processes.mjs';

/**
 * `node scripts/start.mjs test/dist/vectors/freeze-share-files.js`, once for each format of share files: founds a federation, protects a
 * secret, and keeps what the files of enough guardians hold. `share-file.spec.ts` opens them for ever.
 */
const file = join(ROOT, `test/vectors/wardkeep/share-files-of-format-${String(SHARE_FILE_FORMAT)}.json`);
await cryptoReady();
const federation = await RunningFederation.found({ guardians: 3 });
process.env.XDG_STATE_HOME = federation.world.path('state');
try {
  const identity = { surname: 'Löwe', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
  const { memorable, seed } = await enrolPerson(federation, { identity });
  const shares: string[] = [];
  for (const index of [1, 3]) {
    const out = federation.world.path(`share-${String(index)}`);
    await mustSucceed('guardian', 'backup', '--dir', federation.at(index).folder, '--out', out, '--unencrypted');
    shares.push(gzipSync(await readFile(out)).toString('base64'));
  }
  // What was frozen before is never overwritten.
  await writeFile(file, `${JSON.stringify({ identity, memorable, seed, shares }, null, 2)}\n`, { flag: 'wx' });
} finally {
  await federation.close();
}
