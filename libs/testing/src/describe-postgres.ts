/** Kept apart from `postgres.ts`, which is also loaded outside Jest. */
import { describe } from '@jest/globals';
import { isPostgresTested } from './postgres.js';

/**
 * Declares tests that need PostgreSQL, and skips them by name without it. The `postgresql` suite selects files by this function's name
 * and tests by the outer title that it adds.
 */
export function describeOnPostgres(title: string, tests: () => void): void {
  if (isPostgresTested()) describe('on postgresql', () => describe(title, tests));
  else describe.skip(`${title} (needs PostgreSQL)`, tests);
}
