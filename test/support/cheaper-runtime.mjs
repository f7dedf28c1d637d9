import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { setFlagsFromString } from 'node:v8';

/* Loaded by `--import` into the workers, nodes and commands of all but the unit tests. It saves processor time and changes no result. */

// A node or a command is short-lived, so only its hottest loops repay the optimising compiler. Later versions of V8 lack these flags.
const FLAGS = ['--interrupt-budget=8000000', '--no-parallel-scavenge', '--semi-space-growth-factor=16'];
const isProgram = /(wardkeep(-guardian)?|apps\/\w+\/dist\/main)\.m?js$/.test(process.argv[1] ?? '');
if (isProgram && process.versions.node.startsWith('20.')) for (const flag of FLAGS) setFlagsFromString(flag);

// In-process nodes all verify the same signatures, and import the same keys at every start.
const { verify, createPrivateKey } = crypto;
const digestOf = (bytes) => crypto.hash('sha256', bytes, 'latin1');

/** By public key object, then by the digests of message and signature. */
const verdicts = new WeakMap();
crypto.verify = (...args) => {
  const [algorithm, message, key, signature] = args;
  if (args.length !== 4 || algorithm !== null || !(key instanceof crypto.KeyObject)) return verify(...args);
  if (!verdicts.has(key)) verdicts.set(key, new Map());
  return memoized(verdicts.get(key), digestOf(message) + digestOf(signature), () => verify(...args));
};

const privateKeys = new Map();
crypto.createPrivateKey = (input) =>
  input?.format === 'der' && input.type === 'pkcs8' && input.passphrase === undefined
    ? memoized(privateKeys, digestOf(input.key), () => createPrivateKey(input))
    : createPrivateKey(input);

function memoized(results, id, compute) {
  if (!results.has(id)) results.set(id, compute());
  return results.get(id);
}

syncBuiltinESMExports();
