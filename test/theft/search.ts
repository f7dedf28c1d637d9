// Generates histories, plays them in a world, and shrinks those that fail.
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { type EndingName, ENDINGS, endingsFor } from './endings.js';
import { EVENTS, play } from './events.js';
import { History } from './history.js';
import { Violation } from './judge.js';
import type { Risk } from './risks.js';
import { begin, STARTS } from './starts.js';
import type { World } from './world.js';

/** Runs something in a new world. */
export type InWorld = <T>(run: (world: World) => Promise<T>) => Promise<T>;

export interface Outcome {
  /** Present if the history was drawn from one. */
  readonly seed?: number;
  /** The events that were possible, and so happened. */
  readonly events: readonly string[];
  readonly ending: EndingName | null;
  /** The endings that these events allow. */
  readonly endings: readonly EndingName[];
  readonly failure: string | null;
  readonly risks: readonly Risk[];
  readonly served: number;
}

/** @param asked - null to stop after the events; one that is impossible gives way to the first */
export function run(inWorld: InWorld, wanted: readonly string[], asked: EndingName | null, limit = Infinity) {
  return inWorld(async (world): Promise<Outcome> => {
    const history = new History(world);
    const events: string[] = [];
    let ending: EndingName | null = null;
    let [failure, endings]: [string | null, EndingName[]] = [null, []];
    try {
      await begin(history);
      for (const name of wanted) {
        if (events.length === limit) break;
        events.push(name);
        if (!(await play(history, name))) events.pop();
      }
      endings = endingsFor(history);
      ending = asked === null || endings.includes(asked) ? asked : endings[0]!;
      if (ending !== null) await ENDINGS[ending](history);
    } catch (error) {
      failure = error instanceof Violation ? error.message : `unexpected error: ${inspect(error)}`;
    }
    return { events, ending, endings, failure, risks: [...history.judge.risks], served: history.judge.served };
  });
}

/** Every history that continues some events by at most `depth` more, with every ending. `isWanted` selects by number. */
export async function* everyHistory(
  inWorld: InWorld,
  start: readonly string[],
  depth: number,
  isWanted: () => boolean,
): AsyncGenerator<Outcome> {
  const bare = await run(inWorld, start, null);
  if (bare.events.length < start.length && bare.failure === null) return;
  if (bare.failure !== null) return void (isWanted() && (yield bare));
  const isOwn = isWanted();
  if (isOwn) for (const ending of bare.endings) yield await run(inWorld, start, ending);
  // The last events stay with their history, or every part would have to try them all.
  if (depth === 0 || (depth === 1 && !isOwn)) return;
  for (const name of Object.keys(EVENTS))
    yield* everyHistory(inWorld, [...start, name], depth - 1, depth === 1 ? () => true : isWanted);
}

const MOST_EVENTS = 12;
/** Most events are impossible at any one time, so many more are drawn than happen. */
const DRAWN = 60;

/** A starting point, up to twelve further events and an ending. */
export async function seededHistory(inWorld: InWorld, seed: number, names: readonly string[]): Promise<Outcome> {
  const pick = <T>(all: readonly T[]) => fc.constantFrom(...all);
  const drawing = fc.tuple(
    pick(Object.values(STARTS)),
    fc.array(pick(names), { minLength: DRAWN, maxLength: DRAWN }),
    fc.integer({ min: 4, max: MOST_EVENTS }),
    pick(Object.keys(ENDINGS) as EndingName[]),
  );
  const [[start, drawn, length, ending]] = (await fc.sample(fc.noBias(drawing), { seed, numRuns: 1 })) as [
    [string[], string[], number, EndingName],
  ];
  return { seed, ...(await run(inWorld, [...start, ...drawn], ending, start.length + length)) };
}

export const propertyOf = ({ failure }: Outcome) => failure?.split(':')[0];

/** Leaves out events for as long as the same property fails. */
export async function shrink(inWorld: InWorld, outcome: Outcome): Promise<Outcome> {
  for (let at = outcome.events.length - 1; at >= 0; at--) {
    const shorter = await run(inWorld, outcome.events.toSpliced(at, 1), outcome.ending);
    if (propertyOf(shorter) === propertyOf(outcome)) return shrink(inWorld, shorter);
  }
  return outcome;
}
