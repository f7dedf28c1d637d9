import { createHash } from 'node:crypto';
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureBuilt } from './ensure-built.mjs';
import { pinnedClosure } from './pinned-closure.mjs';
import { ROOT, runNpm } from './processes.mjs';
import { ERRORS_ONLY, step } from './step.mjs';

const readJson = (path) => JSON.parse(readFileSync(join(ROOT, path), 'utf8'));

/** Its `files` keep the paths that they have in a checkout, because the programs find each other by them. */
const root = readJson('package.json');

/** Files that an operator may keep beside deploy/compose.yaml: passwords, share files and keys. */
const SECRET = /\.(env|wkshare|age|key|pem)(\.|$)/;

/** The archive works on any platform: it depends on the packages that the bundles leave out, in the versions that were tested. */
function manifest() {
  const { name, version, description, license, type, engines, bin, dependencies } = root;
  return {
    ...{ name, version, description, license, type, engines, bin },
    ...pinnedClosure(readJson('package-lock.json').packages, Object.keys(dependencies)),
  };
}

/** Made beside the checkout: npm leaves out of a package what the ignore files around it name. */
async function packInto(target) {
  const stage = mkdtempSync(join(tmpdir(), 'wardkeep-pack-'));
  try {
    // Links are followed, because npm packs none.
    const options = { recursive: true, dereference: true, filter: (path) => !SECRET.test(basename(path)) };
    for (const path of root.files) cpSync(join(ROOT, path), join(stage, path), options);
    const content = manifest();
    writeFileSync(join(stage, 'package.json'), `${JSON.stringify(content, null, 2)}\n`);
    await step('packing', () =>
      runNpm(['pack', stage, '--pack-destination', stage, '--loglevel', 'error'], ERRORS_ONLY),
    );
    const archive = `${content.name}-${content.version}.tgz`;
    mkdirSync(target, { recursive: true });
    // The docs use the name without a version.
    for (const name of [archive, `${content.name}.tgz`]) copyFileSync(join(stage, archive), join(target, name));
    return join(target, archive);
  } finally {
    rmSync(stage, { recursive: true, force: true });
  }
}

/*
 * `npm run pack [-- [--no-build] FOLDER]`: makes one archive of command line, node and web apps, and prints where it is.
 * `wardkeep.tgz` beside it is a copy.
 * `--no-build` packs the existing build, which tests may be running from.
 */
try {
  const { values, positionals } = parseArgs({ options: { 'no-build': { type: 'boolean' } }, allowPositionals: true });
  if (!values['no-build']) await ensureBuilt({ target: 'product' });
  process.stdout.write(`${await packInto(resolve(positionals[0] ?? join(ROOT, 'dist')))}\n`);
  const page = readFileSync(join(ROOT, 'apps/portal/emergency/dist/index.html'));
  // For the notes of a release: a node that serves a false page would say a false digest too.
  process.stderr.write(`emergency page: SHA-256 ${createHash('sha256').update(page).digest('hex')}\n`);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
