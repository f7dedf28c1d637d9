/** Test vectors made by other projects. They are not in the repository: `WARDKEEP_FIXTURES` names their folder. */
import { describe } from '@jest/globals';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';

const folder = process.env.WARDKEEP_FIXTURES ?? '';

/** Declares tests that read outside vectors. They are skipped by name when the variable is not set. */
export function describeWithFixtures(title: string, tests: () => void): void {
  if (folder === '') describe.skip(`${title} (needs WARDKEEP_FIXTURES)`, tests);
  else describe(title, tests);
}

/** Reads one file of the folder. Call it in a test or hook, because the body of a skipped `describe` still runs. */
export function readFixture(name: string): Buffer {
  const path = resolve(folder, name);
  if (!existsSync(path)) throw new Error(`WARDKEEP_FIXTURES is set, but ${path} does not exist`);
  return readFileSync(path);
}
