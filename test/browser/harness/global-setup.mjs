import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import preloadLightArgon2 from '../../support/argon2-light-everywhere.mjs';

/** Where the crypto package passes the cost to hash-wasm, after minification. */
const COST = /iterations:([\w$]+)\.passes,parallelism:\1\.parallelism,memorySize:\1\.memoryKib/;
/** The cost of `argon2-light.mjs`. */
const LIGHT_COST = 'iterations:1,parallelism:1,memorySize:8';

/** Copies the built portal and lowers the cost of its Argon2id. Every other byte stays as it was built. */
function copyLightPortal() {
  const folder = mkdtempSync(join(tmpdir(), 'light-portal-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  cpSync(join(ROOT, 'apps/portal/dist'), folder, { recursive: true });
  const scripts = readdirSync(join(folder, 'assets'))
    .map((name) => join(folder, 'assets', name))
    .filter((path) => COST.test(readFileSync(path, 'utf8')));
  if (scripts.length === 0) throw new Error(`no script of the built portal matches ${COST}`);
  for (const path of scripts) writeFileSync(path, readFileSync(path, 'utf8').replace(COST, LIGHT_COST));
  return folder;
}

/** Gives the tests, their guardians and the portal the same cheap Argon2id. `useRealArgon2` undoes this for one file. */
export default function setUpBrowserTests() {
  preloadLightArgon2();
  const preload = new URL('light-portal.mjs', import.meta.url);
  preload.searchParams.set('folder', copyLightPortal());
  process.env['NODE_OPTIONS'] += ` --import=${preload.href}`;
}
