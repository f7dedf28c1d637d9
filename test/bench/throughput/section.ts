import type { Row } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { type Engine, measureEngine, type Turns } from './measure-engine.js';

/** A node gets faster over its first thousand enrolments, while the JIT compiler optimises it. */
const FULL: Turns = { chunk: 200, warmUp: 6, timed: 7 };
const ENGINES: readonly Engine[] = ['sqlite', 'postgresql', 'postgresql without fsync'];
const QUICK: Turns = { chunk: 60, warmUp: 1, timed: 3 };

/** How many enrolments one node commits in a second, beside a bare loop that does the same checks and writes. */
export const throughput: Section = {
  name: 'throughput',
  async measure({ quick, say }) {
    const rows: Row[] = [];
    for (const engine of ENGINES) rows.push(...(await measureEngine(engine, quick ? QUICK : FULL, say)));
    return rows;
  },
};
