/* The Debian package: the archive's files, their native packages, the running Node.js and the files of deploy/debian. See docs/adr/deployment.md. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, run } from '../processes.mjs';
import { ERRORS_ONLY, step } from '../step.mjs';
import { describeRuntime, makeSbom, SBOM_FILE } from './sbom.mjs';
import { copyTree, put, putJson } from './stage.mjs';

const HOME = '/usr/lib/wardkeep';
const RUNTIME = `${HOME}/runtime/node`;
const UNIT = 'wardkeep-guardian.service';
const ARCHITECTURE = { x64: 'amd64', arm64: 'arm64' }[process.arch];
const OTHER_PLATFORMS = new RegExp(`/prebuilds/(?!linux-${process.arch}(/|$))|\\.(bare|musl\\.node)$`);
/** The time of every file, in seconds: the one that npm gives the files of an archive. */
const FILE_TIME = '499162500';

/** Where the builds of nodejs.org and of NodeSource keep it. */
const findRuntimeLicence = () =>
  ['LICENSE', 'share/doc/nodejs/LICENSE', 'share/doc/nodejs/copyright']
    .map((path) => join(process.execPath, '../..', path))
    .find(existsSync);

/** @returns {string | null} why this machine cannot make the package; null if it can */
export function findDebObstacle() {
  if (process.platform !== 'linux' || !ARCHITECTURE || !process.report.getReport().header.glibcVersionRuntime)
    return 'needs Linux with glibc, on x64 or arm64';
  if (spawnSync('dpkg-deb', ['--version']).status !== 0) return 'needs dpkg-deb';
  const needsLibraries = Object.entries(process.config.variables).some(
    ([name, value]) => name.startsWith('node_shared') && String(value) === 'true',
  );
  return needsLibraries || !findRuntimeLicence() ? 'needs a self-contained Node.js, as from nodejs.org' : null;
}

function stageProgram(root, { staged, manifest, packages, installed }) {
  const home = join(root, HOME);
  copyTree(staged, home, '.');
  // npm has installed only the optional packages of this platform, though for both C libraries.
  const needed = installed.filter(
    (path) => !packages[path].optional || (existsSync(join(ROOT, path)) && !path.endsWith('-musl')),
  );
  for (const path of needed) copyTree(ROOT, home, path, OTHER_PLATFORMS);
  put(join(root, RUNTIME), readFileSync(process.execPath), 0o755);
  put(join(home, 'runtime/LICENSE'), readFileSync(findRuntimeLicence()));
  putJson(join(home, SBOM_FILE), makeSbom(packages, needed, [describeRuntime()]));

  mkdirSync(join(root, 'usr/bin'));
  const commands = { ...manifest.bin, 'wardkeep-setup': 'deploy/debian/setup/main.mjs' };
  for (const [name, path] of Object.entries(commands)) {
    put(join(home, path), readFileSync(join(home, path), 'utf8').replace(/^#!.*/, `#!${RUNTIME}`), 0o755);
    symlinkSync(`../lib/wardkeep/${path}`, join(root, 'usr/bin', name));
  }
}

/** Gives the folders their mode, and returns the files' checksums for `dpkg --verify` and their size in KiB. */
function finishTree(root) {
  let [sums, size] = ['', 0];
  for (const path of ['', ...readdirSync(root, { recursive: true }).sort()]) {
    const stat = lstatSync(join(root, path));
    if (stat.isDirectory()) chmodSync(join(root, path), 0o755);
    if (!stat.isFile() || path.startsWith('DEBIAN/')) continue;
    const content = readFileSync(join(root, path));
    sums += `${createHash('md5').update(content).digest('hex')}  ${path}\n`;
    size += Math.ceil(stat.size / 1024);
  }
  return { sums, size };
}

/**
 * @param {string} folder a temporary folder, which gets the package
 * @param {{ staged: string, manifest: any, packages: Record<string, any>, installed: readonly string[] }} content the folder of
 *   the archive's files, its package.json, the lock file's packages, and the paths of those that are not bundled
 * @returns {Promise<string>} the package's path
 */
export async function packDeb(folder, content) {
  const { name, version } = content.manifest;
  const root = join(folder, 'deb');
  const read = (path) => readFileSync(join(content.staged, 'deploy', path), 'utf8');
  stageProgram(root, content);
  const unit = read(UNIT).replace('/opt/wardkeep/bin', '/usr/bin').replace('/opt/wardkeep', HOME);
  put(join(root, 'lib/systemd/system', UNIT), unit);
  put(join(root, 'lib/systemd/system', `${UNIT}.d/10-package.conf`), read('debian/package.conf'));
  put(join(root, 'usr/share/doc', name, 'copyright'), read('debian/copyright'));
  for (const script of ['preinst', 'postinst', 'prerm', 'postrm'])
    put(join(root, 'DEBIAN', script), read(`debian/${script}`), 0o755);
  const { sums, size } = finishTree(root);
  put(join(root, 'DEBIAN/md5sums'), sums);
  const fields = `Version: ${version}\nArchitecture: ${ARCHITECTURE}\nInstalled-Size: ${size}\n`;
  put(join(root, 'DEBIAN/control'), read('debian/control') + fields);

  const deb = join(folder, `${name}_${version}_${ARCHITECTURE}.deb`);
  const options = { stdio: ERRORS_ONLY, env: { ...process.env, SOURCE_DATE_EPOCH: FILE_TIME } };
  // xz is many times slower, for a file that is copied once.
  const args = ['--root-owner-group', '-Zgzip', '-z4', '--build', root, deb];
  await step('packing for Debian', () => run('dpkg-deb', args, options));
  return deb;
}
