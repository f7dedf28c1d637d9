import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { spawnSync } from 'node:child_process';
import { ROOT, run } from './processes.mjs';
import { step, TO_STDERR } from './step.mjs';
import { cacheFolder, findProgram } from './test/prerequisites.mjs';

/* Builds Fedimint's programs and the example wallet, for `npm run test:fedimint` and `npm run demo -- ecash`. */

/** Holds the build and the funded federations. */
export const FEDIMINT_CACHE = cacheFolder('fedimint');
export const FEDIMINT_PROGRAMS = join(FEDIMINT_CACHE, 'debug');
export const FEDIMINT_WORKSPACE = join(ROOT, 'test/fedimint/programs');
/** Node.js in a network namespace that has only loopback. */
export const ISOLATED_NODE = join(ROOT, 'test/fedimint/isolated-node');
export const BUILD_NOTICE =
  'The first run builds Fedimint, which takes 15 to 30 minutes on two cores, or longer without the RocksDB of .ci/prerequisites.';

/** @returns {string | null} a prerequisite that this machine lacks */
export function findMissingForFedimint() {
  if (findProgram('cargo') === null) return 'cargo, a C++ compiler and libclang';
  return spawnSync(ISOLATED_NODE, ['--version']).status === 0 ? null : 'Linux with user namespaces, unshare and ip';
}

/**
 * Compiles whatever has changed.
 * @throws Error if cargo fails
 */
export async function buildFedimint() {
  const rocksdb = cacheFolder('tools/rocksdb/lib');
  const prebuilt = existsSync(rocksdb) && { ROCKSDB_LIB_DIR: rocksdb };
  // As a wrapper, clippy checks our packages during the build. `cargo clippy` would go through all dependencies again.
  const clippy = findProgram('clippy-driver') !== null && { RUSTC_WORKSPACE_WRAPPER: 'clippy-driver' };
  const env = { ...prebuilt, ...clippy, ...process.env, CARGO_TARGET_DIR: FEDIMINT_CACHE, WARDKEEP_CHECKOUT: ROOT };
  await step(`building Fedimint and the example wallet in ${FEDIMINT_CACHE}`, () =>
    run('cargo', ['build', '--workspace', '--locked'], { cwd: FEDIMINT_WORKSPACE, env, stdio: TO_STDERR }),
  );
}
