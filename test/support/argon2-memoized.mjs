import argon2 from 'argon2';

/*
 * The real Argon2id at its real cost, which frozen vectors need, computed once for the same input. The client's specs have no vectors
 * and a new input for every backup, so they get the lowest cost.
 */
const { hash } = argon2;
const results = new Map();

const isClientSpec = () => /[\\/]libs[\\/]client[\\/]/.test(globalThis.expect?.getState().testPath ?? '');

argon2.hash = async (password, options) => {
  if (isClientSpec()) return hash(password, { ...options, memoryCost: 8, timeCost: 1, parallelism: 1 });
  const key = JSON.stringify([password, options]);
  if (!results.has(key)) results.set(key, hash(password, options));
  const result = await results.get(key);
  // Each caller wipes its own copy.
  return options?.raw === true ? Buffer.from(result) : result;
};
