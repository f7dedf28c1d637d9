import { createHash } from 'node:crypto';
import { chmodSync, copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensureBuilt } from './ensure-built.mjs';
import { pinnedClosure } from './pinned-closure.mjs';
import { ROOT, runNpm } from './processes.mjs';
import { step, TO_STDERR } from './step.mjs';

/** What an installation reads, at the places that it has in a checkout: the programs find it by them. */
const CONTENT = [
  'LICENSE',
  'README.md',
  'deploy',
  'docs',
  'prisma',
  'apps/admin/dist',
  'apps/cli/dist/bundle',
  'apps/guardian/dist/bundle',
  'apps/guardian/package.json',
  'apps/portal/dist',
  'apps/portal/emergency/dist',
];
const PROGRAMS = {
  wardkeep: 'apps/cli/dist/bundle/wardkeep.js',
  'wardkeep-guardian': 'apps/guardian/dist/bundle/wardkeep-guardian.js',
};

const readJson = (path) => JSON.parse(readFileSync(join(ROOT, path), 'utf8'));

/** The one package that the archive is: it depends on what the bundles leave out, in the versions that were tested. */
async function manifest() {
  const { name, version, description, license, type, engines } = readJson('package.json');
  const { dependencies } = readJson('apps/guardian/package.json');
  const { LEFT_OUT } = await import(pathToFileURL(join(ROOT, 'apps/guardian/scripts/left-out.mjs')).href);
  const names = Object.keys(dependencies).filter((name) => LEFT_OUT.includes(name));
  return {
    ...{ name, version, description, license, type, engines },
    bin: PROGRAMS,
    ...pinnedClosure(readJson('package-lock.json').packages, names),
  };
}

/** Made beside the checkout: npm leaves out of a package what the ignore files around it name. */
async function packInto(target) {
  const stage = mkdtempSync(join(tmpdir(), 'wardkeep-pack-'));
  try {
    // Links are followed, because npm packs none.
    for (const path of CONTENT) cpSync(join(ROOT, path), join(stage, path), { recursive: true, dereference: true });
    for (const program of Object.values(PROGRAMS)) chmodSync(join(stage, program), 0o755);
    const content = await manifest();
    writeFileSync(join(stage, 'package.json'), `${JSON.stringify(content, null, 2)}\n`);
    await step('packing', () => runNpm(['pack', stage, '--pack-destination', stage, '--silent'], TO_STDERR));
    const archive = `${content.name}-${content.version}.tgz`;
    mkdirSync(target, { recursive: true });
    copyFileSync(join(stage, archive), join(target, archive));
    return join(target, archive);
  } finally {
    rmSync(stage, { recursive: true, force: true });
  }
}

/** `npm run pack [-- FOLDER]`: makes one archive of command line, node and web apps, and prints where it is. */
try {
  await ensureBuilt();
  process.stdout.write(`${await packInto(resolve(process.argv[2] ?? join(ROOT, 'dist')))}\n`);
  const page = readFileSync(join(ROOT, 'apps/portal/emergency/dist/index.html'));
  // For the notes of a release: a node that serves a false page would say a false digest too.
  process.stderr.write(`emergency page: SHA-256 ${createHash('sha256').update(page).digest('hex')}\n`);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
