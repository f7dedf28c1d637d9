import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listBuild } from '#scripts/list-build.mjs';
import { ROOT } from '#scripts/processes.mjs';

/** Where the crypto package passes the cost to hash-wasm, after minification. */
const COST = /iterations:([\w$]+)\.passes,parallelism:\1\.parallelism,memorySize:\1\.memoryKib/;
/** The cost of `argon2-light.mjs`. */
const LIGHT_COST = 'iterations:1,parallelism:1,memorySize:8';

/** Copies a built page and lowers the cost of its Argon2id. Only that script and its digests change. */
export function copyLightPortal(folder, built = 'apps/portal/dist') {
  cpSync(join(ROOT, built), folder, { recursive: true });
  const scripts = readdirSync(join(folder, 'assets'))
    .map((name) => join(folder, 'assets', name))
    .filter((path) => COST.test(readFileSync(path, 'utf8')));
  if (scripts.length === 0) throw new Error(`no script of the built portal matches ${COST}`);
  for (const path of scripts) writeFileSync(path, readFileSync(path, 'utf8').replace(COST, LIGHT_COST));
  if (existsSync(join(folder, 'build.json'))) listBuild(folder);
}
