import { expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { ROOT } from '#scripts/processes.mjs';

const EXAMPLES = ['*.md', 'docs/examples', 'libs/client/src', ':!*.spec.ts', ':!docs/reference'];

it('has no example that takes a void veto for a success', () => {
  const pattern = String.raw`(await |\.)veto\([&a-z]`;
  const found = execFileSync('git', ['grep', '-E', '-A3', pattern, '--', ...EXAMPLES], { cwd: ROOT, encoding: 'utf8' });
  const calls = found.split('\n--\n');
  expect(calls.length).toBeGreaterThan(4);
  expect(calls.filter((call) => !/isVoid|is_void/.test(call))).toEqual([]);
});
