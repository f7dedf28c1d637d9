import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import * as browser from '@wardkeep/client/browser';
import * as emergency from '@wardkeep/client/emergency';
import { ROOT } from '#scripts/processes.mjs';
import { OPERATIONS } from '../../libs/client/dist/browser/operations.js';

it('offers a page every operation that the wallet guide lists', () => {
  const guide = readFileSync(join(ROOT, 'docs/guides/wallet-questions.md'), 'utf8');
  const [table = ''] = /^## Which function does what\?\n[^#]*/m.exec(guide) ?? [];
  const documented = table.split('\n').flatMap((row) => row.split('|')[2]?.match(/(?<=`)\w+(?=`)/g) ?? []);
  const offered = { ...browser, ...emergency, ...OPERATIONS };
  expect(documented).toContain('subscribeToPush');
  expect(documented.filter((name) => !(name in offered))).toEqual([]);
});
