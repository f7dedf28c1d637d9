import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { addArchiveAddresses } from './archive-addresses.mjs';
import { readNpmSettings, ROOT, runNpm } from './processes.mjs';
import { fingerprintContent, readStamp, STAMPS, writeStamp } from './stamp.mjs';
import { ERRORS_ONLY, step } from './step.mjs';

/** The lock file that was installed completely. */
const INSTALLED = join(STAMPS, 'installed');
/** Present while an installation is interrupted or covers only some workspaces, so that it is not taken for a manual one. */
const INCOMPLETE = join(STAMPS, 'installing');
/** npm prefers this file to package-lock.json. It exists only during an installation, and git ignores it. */
const ADDRESSED_LOCK = join(ROOT, 'npm-shrinkwrap.json');
const QUIET = ['--no-audit', '--no-fund', '--no-update-notifier', '--loglevel', 'error'];

const runNpmQuietly = (args) => runNpm([...args, ...QUIET], ERRORS_ONLY);

async function install(options) {
  const lock = readFileSync(join(ROOT, 'package-lock.json'), 'utf8');
  writeFileSync(ADDRESSED_LOCK, addArchiveAddresses(lock, readNpmSettings()));
  try {
    return await runNpmQuietly(['install', ...options]);
  } finally {
    rmSync(ADDRESSED_LOCK);
  }
}

/** npm writes its own record inside node_modules last; one younger than the lock file means an install by hand. */
function installedByHand() {
  if (existsSync(INCOMPLETE)) return false;
  const record = statSync(join(ROOT, 'node_modules/.package-lock.json'), { throwIfNoEntry: false });
  return record !== undefined && record.mtimeMs + 5000 >= statSync(join(ROOT, 'package-lock.json')).mtimeMs;
}

/** Native packages that need their install script: on the usual platforms they load a prebuilt binary without it. */
function unloadablePackages() {
  const { allowScripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const loads = (name) => spawnSync(process.execPath, ['--require', name, '--eval', ''], { cwd: ROOT }).status === 0;
  return Object.keys(allowScripts).filter(
    (name) => allowScripts[name] && existsSync(join(ROOT, 'node_modules', name)) && !loads(name),
  );
}

/**
 * Installs what the lock file names when nothing is installed or another lock file was. Not `npm ci`: that refuses a lock file
 * without the optional packages of platforms whose builds a registry does not carry.
 * @param {readonly string[]} [workspaces] only the dependencies of these are needed; everything when left out
 */
export async function ensureInstalled(workspaces = []) {
  const lock = fingerprintContent(ROOT, ['package-lock.json']);
  const isPartial = workspaces.length > 0;
  const partial = [lock, ...workspaces].join(' ');
  if (readStamp(INSTALLED) === lock || (isPartial && readStamp(INCOMPLETE) === partial)) return;
  if (installedByHand()) {
    writeStamp(INSTALLED, lock);
    return;
  }
  rmSync(INSTALLED, { force: true });
  writeStamp(INCOMPLETE, 'interrupted');
  // The build tools are development dependencies, which NODE_ENV=production would leave out.
  const options = [
    '--no-save',
    '--ignore-scripts',
    '--include=dev',
    ...workspaces.map((name) => `--workspace=${name}`),
  ];
  await step('installing packages', () => install(options));
  const unloadable = unloadablePackages();
  if (unloadable.length > 0) await step('building native packages', () => runNpmQuietly(['rebuild', ...unloadable]));
  if (isPartial) writeStamp(INCOMPLETE, partial);
  else {
    writeStamp(INSTALLED, lock);
    rmSync(INCOMPLETE);
  }
}
