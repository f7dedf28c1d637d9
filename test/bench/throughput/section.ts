import type { BenchOptions, Section } from '../frame/section.js';
import { measureEngine, type Turns } from './contest.js';

const FULL: Turns = { chunk: 200, warmUp: 3, timed: 11 };
const HEADLINE: Turns = { chunk: 120, warmUp: 3, timed: 5 };
const QUICK: Turns = { chunk: 60, warmUp: 1, timed: 3 };

const measureWith =
  (turns: Turns) =>
  async ({ quick, say }: BenchOptions) => [
    ...(await measureEngine('sqlite', quick ? QUICK : turns, say)),
    ...(await measureEngine('postgresql', quick ? QUICK : turns, say)),
  ];

/** How many enrolments one node commits in a second, beside a bare loop that does the same checks and writes. */
export const throughput: Section = { name: 'throughput', measure: measureWith(FULL) };
/** The same with fewer samples. */
export const headlineThroughput: Section = { name: 'throughput-short', measure: measureWith(HEADLINE) };
