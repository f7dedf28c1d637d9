import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { ROOT } from '../processes.mjs';

/* Finds the programs that the later tiers need. Only `.ci/prerequisites` installs them. */

const CHROMIUM_NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
/** The first version that copies databases as the tests do. */
const OLDEST_POSTGRES = 15;

/** Set by `.ci/run` and `npm run test:full`: a missing prerequisite fails the run instead of skipping its tests. */
export const arePrerequisitesRequired = () => process.env['WARDKEEP_REQUIRE_PREREQUISITES'] === '1';

/** A folder that all checkouts share, for tools and long builds. */
export const cacheFolder = (name, env = process.env) =>
  join(env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'wardkeep', name);

/**
 * Lets tests find what `.ci/prerequisites` has installed, and the outside test vectors beside the checkout.
 * @param {NodeJS.ProcessEnv} env is changed, except where it already names a folder
 */
export function useInstalledPrerequisites(env) {
  const tools = cacheFolder('tools', env);
  const fixtures = join(ROOT, '../shared/fixtures');
  env['PATH'] = [...pathOf(env), join(tools, 'bin')].join(delimiter);
  env['WARDKEEP_DEBIAN_ROOT'] ||= join(tools, 'debian');
  env['WARDKEEP_STARTOS_MODULES'] ||= join(tools, 'startos/node_modules');
  env['WARDKEEP_REACT_NATIVE_MODULES'] ||= join(tools, 'react-native/node_modules');
  if (existsSync(fixtures)) env['WARDKEEP_FIXTURES'] ||= fixtures;
}

const pathOf = (env) => (env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');

function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * @param {string} name a program
 * @param {NodeJS.ProcessEnv} [env] its `PATH` is searched
 * @returns {string | null} the program's path
 */
export function findProgram(name, env = process.env) {
  const candidates = pathOf(env).map((folder) => join(folder, name));
  return candidates.find(isExecutable) ?? null;
}

/**
 * @param {NodeJS.ProcessEnv} [env] `CHROMIUM` names the browser; otherwise `PATH` is searched
 * @returns {string | null} the browser's path
 */
export function findChromium(env = process.env) {
  if (env['CHROMIUM']) return isExecutable(env['CHROMIUM']) ? env['CHROMIUM'] : null;
  return CHROMIUM_NAMES.map((name) => findProgram(name, env)).find((path) => path !== null) ?? null;
}

/**
 * @param {NodeJS.ProcessEnv} [env] `WARDKEEP_POSTGRES_BIN` names the folder; otherwise `PATH` is searched, then Debian's folders
 * @param {string} [debians] has a folder for each version, of which the newest is taken
 * @returns {string | null} the folder of PostgreSQL's programs
 */
export function findPostgres(env = process.env, debians = '/usr/lib/postgresql') {
  const named = env['WARDKEEP_POSTGRES_BIN'];
  if (named) return isUsablePostgres(named) ? named : null;
  const versions = existsSync(debians) ? readdirSync(debians).sort((a, b) => Number(b) - Number(a)) : [];
  return [...pathOf(env), ...versions.map((version) => join(debians, version, 'bin'))].find(isUsablePostgres) ?? null;
}

function isUsablePostgres(folder) {
  if (!existsSync(join(folder, 'initdb'))) return false;
  const { stdout } = spawnSync(join(folder, 'postgres'), ['--version'], { encoding: 'utf8' });
  return Number(/\(PostgreSQL\) (\d+)/.exec(stdout ?? '')?.[1] ?? 0) >= OLDEST_POSTGRES;
}
