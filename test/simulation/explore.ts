import * as fc from 'fast-check';
import { Coverage } from './coverage.js';
import { type Outcome, runLife, type RunOptions, type Script } from './run-life.js';
import { realNow } from './world/virtual-time.js';

const invariantOf = ({ failure }: Outcome): string | undefined => failure?.split(':')[0];

/**
 * Runs the life of one seed. If it fails, fast-check looks for a shorter one that violates the same invariant.
 * @param shrinkSeconds - no further attempt begins after this much real time
 */
export async function explore(lives: fc.Arbitrary<Script>, seed: number, shrinkSeconds: number, options: RunOptions) {
  const outcomes: Outcome[] = [];
  let deadline = Infinity;
  const property = fc.property(fc.noBias(lives), async (script) => {
    // fast-check's own time limits need a real timer.
    if (realNow() > deadline) return true;
    const [first] = outcomes;
    // An attempt that grows longer than the best one is of no use, and fast-check cannot shrink periods that it has not seen run.
    const maxEvents = outcomes.at(-1)?.story.length ?? Infinity;
    const quiet = { ...options, maxEvents, coverage: new Coverage([]), verbose: false, logs: false };
    const outcome = await runLife(script, seed, first === undefined ? options : quiet);
    const isSameFault = first === undefined || invariantOf(outcome) === invariantOf(first);
    if (!isSameFault || outcome.story.length > maxEvents) return true;
    deadline = Math.min(deadline, realNow() + shrinkSeconds * 1000);
    outcomes.push(outcome);
    return outcome.failure === null;
  });
  await fc.assert(property, { seed, numRuns: 1, endOnFailure: shrinkSeconds === 0 }).catch((error: unknown) => {
    // A life that has failed is among the outcomes.
    if (outcomes.length === 0) throw error;
  });
  const outcome = outcomes[0]!;
  return { outcome, shortest: outcomes.reduce((a, b) => (b.story.length < a.story.length ? b : a)) };
}
