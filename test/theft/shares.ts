// How often each accepted risk comes true. A rule that turns more histories into one is a fault, although the judge excuses each.
import type { Risk } from './risks.js';

export interface Sample {
  readonly histories: number;
  readonly risks: Readonly<Partial<Record<Risk, number>>>;
}

/** From `--quick`. A new event changes its histories, so copy the counts again then, and whenever one falls. */
export const QUICK: Sample = {
  histories: 679,
  risks: {
    'nobody reported the theft while she lived': 115,
    'guardians signed too late a date': 11,
    'her last choice cannot be told from the thief’s': 2,
  },
};

/** From a run of seeded histories. */
export const SEEDED: Sample = {
  histories: 50_000,
  risks: {
    'nobody reported the theft while she lived': 5644,
    'guardians signed too late a date': 1151,
    'guardians signed too early a date in spite of the warning': 137,
    'her last choice cannot be told from the thief’s': 561,
  },
};

/** Chance exceeds this many standard errors once in about 30,000 comparisons. */
export const CHANCE = 4;

/**
 * The risks whose share is larger than it was.
 *
 * @param tolerance - in standard errors of the difference; 0 if both samples have the same histories
 */
export function listGrown(found: Sample, recorded: Sample, tolerance: number): Risk[] {
  return (Object.keys(found.risks) as Risk[]).filter((risk) => {
    const [now, before] = [found.risks[risk]!, recorded.risks[risk] ?? 0];
    const share = (now + before) / (found.histories + recorded.histories);
    const error = Math.sqrt(share * (1 - share) * (1 / found.histories + 1 / recorded.histories));
    // Chance is lumpy in a small sample, where a single history can be many standard errors.
    const allowed = tolerance === 0 ? 0 : tolerance * error + 1 / found.histories;
    return now / found.histories - before / recorded.histories > allowed;
  });
}
