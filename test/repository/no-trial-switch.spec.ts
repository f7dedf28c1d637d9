/** A trial moves its nodes' clocks and approves from outside. The node that guardians run has no way to do either. */
import { expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { moduleListOf } from '#scripts/bundled-packages.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const SOURCES = listFiles(ROOT, ['apps/guardian/src'], /(?<!\.spec|\.fixture)\.ts$/).filter(
  (path) => !/\/src\/(testing|generated)\//.test(path),
);
const SWITCH = /(skip|shift|fake|advance|travel).?(time|clock|date)|(time|clock).?(shift|travel|file)|auto.?approv/i;

it("bundles none of the trial's code, and no test's, into the node", () => {
  const modules = readFileSync(moduleListOf('apps/guardian'), 'utf8').split('\n');
  expect(modules.length).toBeGreaterThan(500);
  expect(
    modules.filter((path) => /^(apps\/cli|libs\/testing|test|apps\/guardian\/dist\/testing)\//.test(path)),
  ).toEqual([]);
});

it('has no setting, variable, flag or route that is named like such a switch', () => {
  const texts = [...SOURCES, 'test/repository/route-access.txt'];
  expect(texts.length).toBeGreaterThan(300);
  expect(texts.filter((path) => SWITCH.test(read(path)))).toEqual([]);
  expect(['WARDKEEP_TEST_CLOCK_FILE', '--skip-time', 'autoApprove'].every((name) => SWITCH.test(name))).toBe(true);
});

it("has one clock, which is the system's", () => {
  const clocks = SOURCES.filter((path) => /(extends|implements) Clock\b/.test(read(path)));
  expect(clocks).toHaveLength(1);
  expect(read(clocks[0]!)).toMatch(/now\(\): number \{\s+return Date\.now\(\);\s+\}/);
});
