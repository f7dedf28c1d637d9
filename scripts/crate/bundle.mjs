import { copyFileSync, cpSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuilt } from '../ensure-built.mjs';
import { ROOT, run } from '../processes.mjs';
import { listFiles } from '../stamp.mjs';

/* `node bundle.mjs FOLDER`, for the crate's build.rs: writes the portable client and its licences into the folder. */

const SOURCES = ['libs/crypto/src', 'libs/protocol/src', 'libs/client/src', 'scripts/portable', 'package-lock.json'];
const [target, mode] = process.argv.slice(2);

async function bundleHere() {
  await ensureBuilt({ target: 'portable' });
  for (const name of ['wardkeep.js', 'wording.js', 'LICENSES.txt'])
    copyFileSync(join(ROOT, 'libs/client/dist/portable', name), join(target, name));
}

/** All projects share cargo's checkout of a git dependency, so a build must not write to it. */
async function bundleInCopy() {
  const copy = join(target, 'sources');
  const remove = () => rmSync(copy, { recursive: true, force: true });
  remove();
  try {
    const paths = [
      ...listFiles(ROOT, ['libs/crypto', 'libs/protocol', 'libs/client', 'scripts']),
      ...listFiles(ROOT, ['libs', 'apps'], /package\.json$/),
      ...['.npmrc', 'package.json', 'package-lock.json', 'tsconfig.base.json'],
    ];
    for (const path of paths) cpSync(join(ROOT, path), join(copy, path));
    process.exitCode = await run(process.execPath, [join(copy, 'scripts/crate/bundle.mjs'), target, 'copy']);
  } finally {
    remove();
  }
}

try {
  if (mode === 'copy') await bundleHere();
  else {
    for (const path of SOURCES) process.stdout.write(`cargo::rerun-if-changed=${join(ROOT, path)}\n`);
    // Cargo takes two checkouts with one target folder for the same package, so tests name theirs in this variable.
    process.stdout.write('cargo::rerun-if-env-changed=WARDKEEP_CHECKOUT\n');
    await (existsSync(join(ROOT, 'node_modules')) ? bundleHere() : bundleInCopy());
  }
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
