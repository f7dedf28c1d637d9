import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureBuilt } from './ensure-built.mjs';
import { findDebObstacle, packDeb } from './pack/deb.mjs';
import { makeSbom, SBOM_FILE } from './pack/sbom.mjs';
import { copyTree, putJson } from './pack/stage.mjs';
import { pinnedClosure, reachable } from './pinned-closure.mjs';
import { ROOT, runNpm } from './processes.mjs';
import { ERRORS_ONLY, step } from './step.mjs';

const readJson = (path) => JSON.parse(readFileSync(join(ROOT, path), 'utf8'));
const digestOf = (path) => createHash('sha256').update(readFileSync(path)).digest('hex');

/** What an operator may keep beside deploy/compose.yaml (passwords, share files and keys), and what StartOS's tools build. */
const NOT_SHIPPED = /\.(env|wkshare|age|key|pem|s9pk)(\.|$)|^deploy\/startos\/javascript$/;

/** The archive works on any platform: it depends on the packages that the bundles leave out, in the versions that were tested. */
function stageArchive(staged) {
  const { name, version, description, license, type, engines, bin, exports, dependencies, files } =
    readJson('package.json');
  const { packages } = readJson('package-lock.json');
  const manifest = {
    ...{ name, version, description, license, type, engines, bin, exports },
    ...pinnedClosure(packages, Object.keys(dependencies)),
  };
  const installed = reachable(packages, Object.keys(dependencies)).map(({ path }) => path);
  // The files keep the paths that they have in a checkout, because the programs find each other by them.
  for (const path of files) copyTree(ROOT, staged, path, NOT_SHIPPED);
  putJson(join(staged, 'package.json'), manifest);
  putJson(join(staged, SBOM_FILE), makeSbom(packages, installed));
  return { staged, manifest, packages, installed };
}

/** Made outside the checkout: npm leaves out of a package what the ignore files around it name. */
async function packInto(target, withDeb) {
  const folder = mkdtempSync(join(tmpdir(), 'wardkeep-pack-'));
  try {
    const content = stageArchive(join(folder, 'package'));
    await step('packing', () =>
      runNpm(['pack', content.staged, '--pack-destination', folder, '--loglevel', 'error'], ERRORS_ONLY),
    );
    const archive = join(folder, `wardkeep-${content.manifest.version}.tgz`);
    const deb = withDeb && (await packDeb(folder, content));
    // The docs use the names without a version.
    const files = Object.entries({
      [basename(archive)]: archive,
      'wardkeep.tgz': archive,
      'wardkeep.cdx.json': join(content.staged, SBOM_FILE),
      ...(deb && { [basename(deb)]: deb, 'wardkeep.deb': deb }),
    });
    mkdirSync(target, { recursive: true });
    // An earlier build's copy would pass for this one's.
    rmSync(join(target, 'wardkeep.deb'), { force: true });
    for (const [name, path] of files) copyFileSync(path, join(target, name));
    writeFileSync(join(target, 'SHA256SUMS'), files.map(([name, path]) => `${digestOf(path)}  ${name}\n`).join(''));
    return join(target, basename(archive));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The Debian package contains the Node.js that packs it. Imported late, because the table has to be built first. */
async function warnOfRuntime() {
  const { findRuntimeEnd } = await import('@wardkeep/operator');
  const end = findRuntimeEnd(process.versions.node, Date.now());
  if (end === null) return;
  const since = `has had no security fixes since ${new Date(end).toISOString().slice(0, 10)}`;
  process.stderr.write(`warning: Node.js ${process.versions.node} ${since}: pack a release with a newer one\n`);
}

/*
 * `npm run pack [-- [--no-build] [--no-deb] FOLDER]`: makes one archive of command line, node and web apps, and prints where it is.
 * Beside it go its SBOM, a Debian package where this machine can make one, and their digests.
 * `--no-build` packs the existing build, which tests may be running from.
 */
try {
  const options = { 'no-build': { type: 'boolean' }, 'no-deb': { type: 'boolean' } };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  if (!values['no-build']) await ensureBuilt({ target: 'product' });
  const target = resolve(positionals[0] ?? join(ROOT, 'dist'));
  const obstacle = values['no-deb'] ? '--no-deb' : findDebObstacle();
  process.stdout.write(`${await packInto(target, obstacle === null)}\n`);
  const made = `${join(target, 'wardkeep.deb')}, with Node.js ${process.versions.node}`;
  process.stderr.write(`Debian package: ${obstacle === null ? made : `not made (${obstacle})`}\n`);
  await warnOfRuntime();
  // For the notes of a release: a node that serves a false page would say a false digest too.
  process.stderr.write(`emergency page: SHA-256 ${digestOf(join(ROOT, 'apps/portal/emergency/dist/index.html'))}\n`);
  process.stderr.write(`Python opener: SHA-256 ${digestOf(join(ROOT, 'docs/protocol/wardkeep_open.py'))}\n`);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
