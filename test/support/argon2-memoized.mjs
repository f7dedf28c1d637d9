import argon2 from 'argon2';

/* The real Argon2id at its real cost, which frozen vectors need, computed once for the same input. */
const { hash } = argon2;
const results = new Map();

argon2.hash = async (password, options) => {
  const key = JSON.stringify([password, options]);
  if (!results.has(key)) results.set(key, hash(password, options));
  const result = await results.get(key);
  // Each caller wipes its own copy.
  return options?.raw === true ? Buffer.from(result) : result;
};
