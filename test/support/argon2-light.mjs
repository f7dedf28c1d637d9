import argon2 from 'argon2';

/* The real Argon2id at its lowest cost, for tests that do not depend on that cost. Loaded into Jest's workers and by `--import`. */
const { hash } = argon2;
argon2.hash = (password, options) => hash(password, { ...options, memoryCost: 8, timeCost: 1, parallelism: 1 });
