import { createRequire } from 'node:module';

/* Loaded by `--import` into the guardians of browser tests. See `global-setup.mjs`. */

// The cost of `argon2-light.mjs`. Patched before any `import`, so that the named export that hashes passwords is cheap too.
const argon2 = createRequire(import.meta.url)('argon2');
const { hash } = argon2;
argon2.hash = (password, options) => hash(password, { ...options, memoryCost: 8, timeCost: 1, parallelism: 1 });

process.env['WARDKEEP_PORTAL_APP'] = new URL(import.meta.url).searchParams.get('portal');
