import { lstatSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuilt } from './ensure-built.mjs';
import { ROOT } from './processes.mjs';
import { listFiles } from './stamp.mjs';

/*
 * npm's `prepare` script. For `npm install git+…` npm clones the repository into a temporary folder, runs a second `npm install`
 * there, and packs the `files` and `bundleDependencies` of package.json. This builds them. See docs/adr/deployment.md.
 */

/** npm sets this variable only for that second install. In any other clone there is nothing to prepare. */
const isTemporaryClone = process.env['_PACOTE_NO_PREPARE_'] !== undefined;

const isLink = (path) => lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;

/**
 * Before npm 12 the second install inherits `--global`. It then installs no dependency, and replaces the folder that the first one
 * is about to unpack into by a link to the temporary clone. That link would be all that is left, so the empty folder is put back.
 */
function undoGlobalLink() {
  const prefix = process.env['npm_config_global_prefix'] ?? '';
  const folder = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules/wardkeep');
  if (!isLink(folder) || realpathSync(folder) !== realpathSync(ROOT)) return;
  rmSync(folder);
  mkdirSync(folder);
}

/** npm packs no links, and both engines link to the one Prisma model. */
function replaceLinksByCopies() {
  const paths = listFiles(ROOT, ['prisma']).map((path) => join(ROOT, path));
  for (const path of paths.filter(isLink)) {
    const content = readFileSync(path);
    rmSync(path);
    writeFileSync(path, content);
  }
}

// `npm pack` runs this script too. A `prepack` script would also run before `npm run pack`.
if (process.env['npm_command'] === 'pack') {
  process.stderr.write(
    'npm pack would bundle the native packages of this machine only: use "npm run pack" for an archive that works on every platform\n',
  );
  process.exitCode = 1;
} else if (isTemporaryClone) {
  try {
    if (process.env['npm_config_global'] === 'true' || process.env['npm_config_location'] === 'global')
      undoGlobalLink();
    delete process.env['npm_config_global'];
    delete process.env['npm_config_location'];
    await ensureBuilt({ target: 'product' });
    replaceLinksByCopies();
  } catch (error) {
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}
