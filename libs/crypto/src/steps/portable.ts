/** Spreads a synchronous computation over several time slices: each attempt reuses the primitives' results from earlier ones. */
import { equalBytes } from '../bytes.js';
import type { PrimitiveName } from '../portable/primitive-types.js';
import { hosted, isHosted } from '../portable/primitives.js';
import { hasTime } from '../portable/time-slices.js';
import { pause, type Primitive } from './direct.js';

export { isHosted, pause };

type Output = ReturnType<Primitive>;

interface Call {
  readonly primitive: Primitive;
  readonly inputs: readonly Uint8Array[];
  readonly output: Output;
}

interface Attempt {
  readonly calls: Call[];
  /** The length of `calls` from which the attempt may be interrupted. */
  readonly least: number;
  isInterrupted: boolean;
}

/** A computation that wrongly differs in each attempt still ends. */
const MAX_INTERRUPTIONS = 200;

let running: Attempt | null = null;

/** Callers wipe what they get. */
const copyOf = (output: Output): Output => (typeof output === 'boolean' ? output : new Uint8Array(output));

function within<T>(attempt: Attempt | null, compute: () => T): T {
  const outer = running;
  running = attempt;
  try {
    return compute();
  } finally {
    running = outer;
  }
}

function callOnce(attempt: Attempt, primitive: Primitive, inputs: readonly Uint8Array[]): Output {
  const isSame = (input: Uint8Array, at: number): boolean => equalBytes(input, inputs[at] as Uint8Array);
  const earlier = attempt.calls.find((call) => call.primitive === primitive && call.inputs.every(isSame));
  if (earlier !== undefined) return copyOf(earlier.output);
  attempt.isInterrupted ||= attempt.calls.length >= attempt.least && !hasTime();
  if (attempt.isInterrupted) throw new Error('interrupted until the next time slice');
  const output = within(null, () => primitive(...inputs));
  attempt.calls.push({ primitive, inputs: inputs.map((input) => new Uint8Array(input)), output: copyOf(output) });
  return output;
}

/** A host's primitive is too fast to be worth recording or interrupting. */
export function costly<F extends Primitive>(primitive: F, name?: PrimitiveName): F {
  const own = ((...inputs) => (running === null ? primitive(...inputs) : callOnce(running, primitive, inputs))) as F;
  return name === undefined ? own : hosted(name, own);
}

export async function inSteps<T>(compute: () => T): Promise<T> {
  const calls: Call[] = [];
  try {
    for (let count = 0; ; count++) {
      await pause();
      const attempt: Attempt = {
        calls,
        least: count < MAX_INTERRUPTIONS ? calls.length + 1 : Infinity,
        isInterrupted: false,
      };
      // The computation may have caught the interruption, so its outcome counts only if there was none.
      try {
        const result = within(attempt, compute);
        if (!attempt.isInterrupted) return result;
      } catch (error) {
        if (!attempt.isInterrupted) throw error;
      }
    }
  } finally {
    for (const { inputs, output } of calls)
      for (const used of [...inputs, output]) if (typeof used !== 'boolean') used.fill(0);
  }
}
