import { hash } from 'node:crypto';
import { createRequire } from 'node:module';
import { setFlagsFromString } from 'node:v8';

/* Loaded by `--import` into the workers, nodes and commands of all but the unit tests. It saves processor time and changes no result. */

// A node or a command is short-lived, so only its hottest loops repay the optimising compiler. Later versions of V8 lack these flags.
const FLAGS = ['--interrupt-budget=8000000', '--no-parallel-scavenge', '--semi-space-growth-factor=16'];
const isProgram = /(wardkeep(-guardian)?|apps\/\w+\/dist\/main)\.m?js$/.test(process.argv[1] ?? '');
if (isProgram && process.versions.node.startsWith('20.')) for (const flag of FLAGS) setFlagsFromString(flag);

// In-process nodes all verify the same signatures.
const sodium = createRequire(import.meta.url)('sodium-native');
const verify = sodium.crypto_sign_verify_detached;
const verdicts = new Map();
const digestOf = (bytes) => hash('sha256', bytes, 'latin1');

sodium.crypto_sign_verify_detached = (signature, message, publicKey) => {
  const id = digestOf(signature) + digestOf(message) + digestOf(publicKey);
  if (!verdicts.has(id)) verdicts.set(id, verify(signature, message, publicKey));
  return verdicts.get(id);
};
