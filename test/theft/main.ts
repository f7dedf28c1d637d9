// `npm run test:thefts`: see docs/development/thefts.md.
import { appendFileSync } from 'node:fs';
import { register } from 'node:module';
import { parseArgs } from 'node:util';
import type { EndingName } from './endings.js';
import type { Outcome } from './search.js';

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
const { values: given } = parseArgs({
  options: {
    ...{ depth: text, start: text, part: text, seed: text, histories: text, events: text, record: text, without: text },
    ...{ nodes: flag, logs: flag, first: flag },
  },
});
function wholeNumber(value: string | undefined): number {
  if (value === undefined || !/^\d{1,9}$/.test(value)) throw new Error(`expected a whole number, got ${value}`);
  return Number(value);
}
const [part, parts] = (given.part ?? '1/1').split('/').map(wholeNumber) as [number, number];

if (given.without !== undefined) register('./without.js', import.meta.url, { data: given.without });

// The nodes' world replaces the timers, so it is loaded before the product.
const { inWorld } = await (given.nodes === true ? import('./nodes/found.js') : import('./rules/rules-world.js'));
const { ENDINGS } = await import('./endings.js');
const { EVENTS, NODE_EVENTS, STARTS } = await import('./events.js');
const { everyHistory, run, seededHistory, shrink } = await import('./search.js');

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
  const first = wholeNumber(given.seed ?? '1');
  for (let seed = first; seed < first + wholeNumber(given.histories ?? '0'); seed++)
    if (isWanted()) yield await seededHistory(inWorld, seed, names);
}

const counts = new Map<string, number>();
const count = (name: string, by = 1) => counts.set(name, (counts.get(name) ?? 0) + by);
const shortest: Outcome[] = [];
const contains = (events: readonly string[], some: readonly string[]): boolean =>
  events.reduce((found, name) => found + Number(some[found] === name), 0) === some.length;
let [total, failed] = [0, 0];

for await (const outcome of generate()) {
  const { events, ending, failure, risks, served } = outcome;
  total += 1;
  count('secrets that reached the rightful person', served);
  for (const risk of risks) count(`accepted: ${risk}`);
  if (given.record !== undefined)
    appendFileSync(given.record, `${JSON.stringify({ events, ending, failure, risks })}\n`);
  if (failure === null) continue;
  failed += 1;
  const isKnown = (each: Outcome) =>
    each.failure!.split(':')[0] === failure.split(':')[0] && contains(events, each.events);
  if (shortest.some(isKnown)) continue;
  // A history on nodes takes seconds, so it is reported as it is.
  const found = given.nodes === true ? outcome : await shrink(inWorld, outcome);
  shortest.push(found);
  console.log(`FAILED --events '${found.events.join('; ')}'\n  ${found.ending ?? 'at once'}: ${found.failure}`);
  if (given.first === true) break;
}

for (const [name, times] of counts) console.log(`${String(times).padStart(8)} ${name}`);
console.log(`${total - failed} of ${total} histories passed`);
process.exit(failed === 0 && total > 0 ? 0 : 1);
