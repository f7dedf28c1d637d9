import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { packCrate } from './crate/pack.mjs';
import { ensureBuilt } from './ensure-built.mjs';
import { ROOT, runNpm } from './processes.mjs';
import { ERRORS_ONLY, step } from './step.mjs';

/** What wallet makers install; each needs those before it. */
const PACKAGES = ['crypto', 'protocol', 'client'];

const readManifest = (folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/** Workspaces have no version of their own. An archive gets the root's, and needs exactly that version of the other archives. */
function stampVersion(folder) {
  const { version } = readManifest(ROOT);
  const manifest = { ...readManifest(folder), version, devDependencies: undefined };
  for (const name of Object.keys(manifest.dependencies))
    if (name.startsWith('@wardkeep/')) manifest.dependencies[name] = version;
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
}

/** `npm run pack:libs [-- [--no-build] FOLDER]`: makes an archive of each package for wallet makers, as it would be published, and prints where they are. */
async function packInto(target) {
  const stage = mkdtempSync(join(tmpdir(), 'wardkeep-pack-'));
  try {
    const folders = PACKAGES.map((name) => join(stage, name));
    for (const [at, name] of PACKAGES.entries()) {
      cpSync(join(ROOT, 'libs', name), folders[at], { recursive: true });
      copyFileSync(join(ROOT, 'LICENSE'), join(folders[at], 'LICENSE'));
      stampVersion(folders[at]);
    }
    const archives = join(stage, 'archives');
    mkdirSync(archives);
    await step('packing', () =>
      runNpm(['pack', ...folders, '--pack-destination', archives, '--loglevel', 'error'], ERRORS_ONLY),
    );
    const crate = await packCrate(stage);
    if (crate !== null) copyFileSync(crate, join(archives, basename(crate)));
    cpSync(archives, target, { recursive: true });
    // The docs use the names without a version.
    const { version } = readManifest(ROOT);
    for (const name of PACKAGES)
      copyFileSync(join(archives, `wardkeep-${name}-${version}.tgz`), join(target, `wardkeep-${name}.tgz`));
    if (crate !== null) copyFileSync(crate, join(target, 'wardkeep.crate'));
    return readdirSync(archives).map((name) => join(target, name));
  } finally {
    rmSync(stage, { recursive: true, force: true });
  }
}

try {
  const { values, positionals } = parseArgs({ options: { 'no-build': { type: 'boolean' } }, allowPositionals: true });
  if (!values['no-build']) await ensureBuilt();
  process.stdout.write(`${(await packInto(resolve(positionals[0] ?? join(ROOT, 'dist')))).join('\n')}\n`);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
