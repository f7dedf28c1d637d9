import { afterAll, beforeAll } from '@jest/globals';
import { createRequire } from 'node:module';
import argon2 from 'argon2';

const LIGHT_PRELOAD = /--import=\S*\/argon2-light\.mjs\S*/;

/** A second instance of the package, which `argon2-light.mjs` has not patched. */
function loadUnpatched(): typeof argon2 {
  const require = createRequire(import.meta.url);
  const path = require.resolve('argon2');
  const patched = require.cache[path];
  Reflect.deleteProperty(require.cache, path);
  const unpatched = require(path) as typeof argon2;
  require.cache[path] = patched;
  return unpatched;
}

/** Runs a test file with Argon2id at its real cost and the portal as it was built. Call it before the file's own hooks. */
export function useRealArgon2(): void {
  const { hash } = argon2;
  const { NODE_OPTIONS = '', WARDKEEP_TEST_APP, WARDKEEP_PORTAL_APP } = process.env;
  beforeAll(() => {
    Object.assign(argon2, { hash: loadUnpatched().hash });
    process.env.NODE_OPTIONS = NODE_OPTIONS.replace(LIGHT_PRELOAD, '');
    delete process.env.WARDKEEP_TEST_APP;
    delete process.env.WARDKEEP_PORTAL_APP;
  });
  afterAll(() => {
    Object.assign(argon2, { hash });
    Object.assign(process.env, { NODE_OPTIONS }, WARDKEEP_TEST_APP && { WARDKEEP_TEST_APP, WARDKEEP_PORTAL_APP });
  });
}
