// `npm run test:thefts`: see docs/development/thefts.md.
import { randomInt } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { parseArgs } from 'node:util';
import type { EndingName } from './endings.js';
import type { Outcome } from './search.js';
import { CHANCE, listGrown, QUICK, SEEDED } from './shares.js';
import { Tally } from './tally.js';
import { loadWithout } from './without.js';

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
const { values } = parseArgs({
  options: {
    ...{ depth: text, start: text, part: text, seed: text, histories: text, events: text, record: text, without: text },
    ...{ nodes: flag, logs: flag, first: flag, quick: flag },
  },
});
const given = values.quick === true ? { ...values, depth: '1', seed: '1', histories: '250' } : values;
if (given.quick === true && Object.keys(values).some((name) => !['quick', 'record'].includes(name)))
  throw new Error('--quick plays fixed histories, and takes only --record');

function wholeNumber(value: string | undefined): number {
  if (value === undefined || !/^\d{1,9}$/.test(value)) throw new Error(`expected a whole number, got ${value}`);
  return Number(value);
}
const [part, parts] = (given.part ?? '1/1').split('/').map(wholeNumber) as [number, number];
if (!(part >= 1 && part <= parts)) throw new Error(`expected a part such as 1/2, got ${given.part}`);
const histories = wholeNumber(given.histories ?? '0');
// Drawn before the nodes' world makes randomness repeatable.
const firstSeed = given.seed === undefined ? randomInt(900_000_000) : wholeNumber(given.seed);
if (histories > 0) console.log(`--seed ${firstSeed} --histories ${histories} --part ${part}/${parts}`);

if (given.without !== undefined) registerHooks({ load: loadWithout(given.without) });

// The nodes' world replaces the timers, so it is loaded before the product.
const { inWorld } = await (given.nodes === true ? import('./nodes/found.js') : import('./rules/rules-world.js'));
const { ENDINGS } = await import('./endings.js');
const { EVENTS, NODE_EVENTS } = await import('./events.js');
const { STARTS } = await import('./starts.js');
const { everyHistory, propertyOf, run, seededHistory, shrink } = await import('./search.js');

const names = Object.keys({ ...EVENTS, ...(given.nodes === true && NODE_EVENTS) });
const listed = given.events?.split(/; */).filter((name) => name !== '');
for (const name of listed ?? []) if (!names.includes(name)) throw new Error(`no such event: ${name}`);

async function* generate(): AsyncGenerator<Outcome> {
  if (listed !== undefined)
    for (const ending of Object.keys(ENDINGS)) yield await run(inWorld, listed, ending as EndingName);
  let number = 0;
  const isWanted = (): boolean => number++ % parts === part - 1;
  if (given.depth !== undefined)
    for (const [name, start] of Object.entries(STARTS))
      if (name === (given.start ?? name)) yield* everyHistory(inWorld, start, wholeNumber(given.depth), isWanted);
  for (let seed = firstSeed; seed < firstSeed + histories; seed++)
    if (isWanted()) yield await seededHistory(inWorld, seed, names);
}

const tally = new Tally();
const shortest: Outcome[] = [];
const contains = (events: readonly string[], some: readonly string[]): boolean =>
  events.reduce((found, name) => found + Number(some[found] === name), 0) === some.length;

/** Prints the shortest form of a failure, unless it contains one that was printed before. */
async function report(outcome: Outcome): Promise<void> {
  const { events, seed } = outcome;
  if (shortest.some((each) => propertyOf(each) === propertyOf(outcome) && contains(events, each.events))) return;
  // A history on nodes takes seconds, so it is reported as it is.
  const found = given.nodes === true ? outcome : await shrink(inWorld, outcome);
  shortest.push(found);
  console.log(`FAILED --events '${found.events.join('; ')}'\n  ${found.ending ?? 'at once'}: ${found.failure}`);
  if (seed !== undefined) console.log(`  found by --seed ${seed} --histories 1`);
}

for await (const outcome of generate()) {
  const { seed, events, ending, failure, risks } = outcome;
  tally.add(outcome);
  if (given.record !== undefined)
    appendFileSync(given.record, `${JSON.stringify({ seed, events, ending, failure, risks })}\n`);
  if (failure !== null) await report(outcome);
  if (failure !== null && given.first === true) break;
  if (tally.total % (given.nodes === true ? 10 : 1000) === 0) console.log(tally.progress());
}

console.log(tally.summary());
const isSeeded = listed === undefined && given.depth === undefined;
const grown =
  given.quick === true ? listGrown(tally.sample, QUICK, 0) : isSeeded ? listGrown(tally.sample, SEEDED, CHANCE) : [];
for (const risk of grown) console.log(`GROWN beyond its share in test/theft/shares.ts: ${risk}`);
process.exit(tally.failed === 0 && grown.length === 0 && tally.total > 0 ? 0 : 1);
