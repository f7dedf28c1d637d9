import { appendFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/*
 * Writes down the code of every refusal that product code really makes while tests run. Node loads this into every worker
 * of Jest and every process that tests start, so that product code needs no hook. Without `WARDKEEP_REACHED_CODES`,
 * the file to write to, nothing happens.
 */

const CODE = /^[A-Z][A-Z0-9_]+$/;
/** These pass on what another process said: that one has written it down where it was raised. */
const RELAYS = new Set(['RefusedError', 'NodeError', 'PeerRejectedError', 'PeerNotReadyError']);
/** Where a test makes an error itself, nothing was reached. */
const OF_TESTS = [/\.(spec|fixture)\.ts\b/, /\/libs\/testing\//, /\/src\/testing\//];
const TESTS = fileURLToPath(new URL('..', import.meta.url));

/** Of before any test that stops the clock. */
const { queueMicrotask: soon } = globalThis;
const file = process.env['WARDKEEP_REACHED_CODES'];
const seen = new Set();

function write(code) {
  if (file === undefined || seen.has(code)) return;
  seen.add(code);
  appendFileSync(file, `${code}\n`);
}

/** Whether the first frame of the stack that is no constructor is a test's. */
function isMadeByTest(error) {
  const frames = String(error.stack).split('\n');
  const maker = frames.find((line) => /^\s+at (?!new ).*\//.test(line));
  return maker !== undefined && (maker.includes(TESTS) || OF_TESTS.some((pattern) => pattern.test(maker)));
}

/** The code is set only after the constructor of `Error` has returned. */
function look(error, name) {
  const { code } = error;
  if (typeof code !== 'string' || !CODE.test(code) || seen.has(code) || RELAYS.has(name)) return;
  if (!isMadeByTest(error)) write(code);
}

/**
 * Writes down a failure that came out of a browser or another realm, where nothing else does.
 * @template {{ readonly code: string } | null} Failure
 * @param {Failure} failure what the product's code threw there
 * @returns {Failure} the same
 */
export function noteFailure(failure) {
  if (failure !== null) write(failure.code);
  return failure;
}

if (file !== undefined) {
  const construct = (target, args, newTarget) => {
    const error = Reflect.construct(target, args, newTarget === recording ? target : newTarget);
    // Whoever reads the stack wants to see where the error comes from, and not this.
    Error.captureStackTrace(error, construct);
    if (newTarget !== recording) soon(() => look(error, newTarget.name));
    return error;
  };
  const recording = new Proxy(Error, { construct });
  globalThis.Error = recording;
}
