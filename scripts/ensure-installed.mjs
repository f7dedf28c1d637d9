import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, runNpm } from './processes.mjs';
import { fingerprintContent, readStamp, STAMPS, writeStamp } from './stamp.mjs';
import { step, TO_STDERR } from './step.mjs';

const INSTALLED = join(STAMPS, 'installed');
/** There from the first file of an installation to the last: one that was cut off is not taken for one made by hand. */
const INSTALLING = join(STAMPS, 'installing');
const QUIET = ['--no-audit', '--no-fund', '--loglevel', 'error'];

/** npm writes its own record inside node_modules last; one younger than the lock file means an install by hand. */
function installedByHand() {
  if (existsSync(INSTALLING)) return false;
  const record = statSync(join(ROOT, 'node_modules/.package-lock.json'), { throwIfNoEntry: false });
  return record !== undefined && record.mtimeMs + 5000 >= statSync(join(ROOT, 'package-lock.json')).mtimeMs;
}

/** Packages that are here and may run a script of theirs when they are installed. */
function scripted() {
  const { allowScripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  return Object.keys(allowScripts).filter((name) => allowScripts[name] && existsSync(join(ROOT, 'node_modules', name)));
}

/**
 * Installs what the lock file names when nothing is installed or another lock file was. Not `npm ci`: that refuses a lock file
 * without the optional packages of platforms whose builds a registry does not carry.
 */
export async function ensureInstalled() {
  const wanted = fingerprintContent(ROOT, ['package-lock.json']);
  if (readStamp(INSTALLED) === wanted) return;
  if (installedByHand()) {
    writeStamp(INSTALLED, wanted);
    return;
  }
  writeStamp(INSTALLING, wanted);
  await step('installing packages', () => runNpm(['install', '--no-save', '--ignore-scripts', ...QUIET], TO_STDERR));
  await step('preparing packages', () => runNpm(['rebuild', ...scripted(), ...QUIET], TO_STDERR));
  writeStamp(INSTALLED, wanted);
  rmSync(INSTALLING);
}
