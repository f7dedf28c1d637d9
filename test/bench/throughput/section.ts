import type { Row } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { type Engine, measureEngine, type Turns } from './measure-engine.js';

/** A node gets faster over its first thousand enrolments, while the JIT compiler optimises it. */
const FULL: Turns = { chunk: 200, warmUp: 6, timed: 7 };
const HEADLINE: Turns = { chunk: 80, warmUp: 5, timed: 3 };
const QUICK: Turns = { chunk: 60, warmUp: 1, timed: 3 };

function measureWith(turns: Turns, engines: readonly Engine[]): Section['measure'] {
  return async ({ quick, say }) => {
    const rows: Row[] = [];
    for (const engine of engines) rows.push(...(await measureEngine(engine, quick ? QUICK : turns, say)));
    return rows;
  };
}

/** How many enrolments one node commits in a second, beside a bare loop that does the same checks and writes. */
export const throughput: Section = {
  name: 'throughput',
  measure: measureWith(FULL, ['sqlite', 'postgresql', 'postgresql without fsync']),
};
/** The same with fewer samples. */
export const headlineThroughput: Section = {
  name: 'throughput-short',
  measure: measureWith(HEADLINE, ['sqlite', 'postgresql']),
};
