import { describe, it } from '@jest/globals';
import { arePrerequisitesRequired, findProgram } from '#scripts/test/prerequisites.mjs';
import { SmallDisk } from '../faults/small-disk.js';

/**
 * Declares tests that need programs on the `PATH`. Without one of them the tests are skipped by name, or fail under `.ci/run`.
 *
 * @param programs - Names of the programs.
 */
export function describeWith(programs: readonly string[], title: string, tests: () => void): void {
  const missing = programs.filter((name) => findProgram(name) === null).join(', ');
  if (missing === '') describe(title, tests);
  else if (!arePrerequisitesRequired()) describe.skip(`${title} (needs ${missing})`, tests);
  else
    it(`${title} has its prerequisites`, () => {
      throw new Error(`not on the PATH: ${missing}`);
    });
}

/** Declares tests that mount a {@link SmallDisk}. No script can install that right, so they must run only where it is granted. */
export function describeWithSmallDisk(title: string, tests: () => void): void {
  const mountError = SmallDisk.mountError();
  if (mountError === null || (arePrerequisitesRequired() && SmallDisk.isPermitted())) describe(title, tests);
  else describe.skip(`${title} (needs the right to mount: ${mountError})`, tests);
}
