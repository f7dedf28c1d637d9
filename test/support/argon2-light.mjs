import { createRequire } from 'node:module';

/* The real Argon2id at its lowest cost, for tests that do not depend on that cost. Loaded into Jest's workers and by `--import`. */

// Patched before any `import` of it, so that the named export is cheap too.
const argon2 = createRequire(import.meta.url)('argon2');
const { hash } = argon2;
argon2.hash = (password, options) => hash(password, { ...options, memoryCost: 8, timeCost: 1, parallelism: 1 });
