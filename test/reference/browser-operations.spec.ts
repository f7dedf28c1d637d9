import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import * as browser from '@wardkeep/client/browser';
import * as emergency from '@wardkeep/client/emergency';
import { ROOT } from '#scripts/processes.mjs';

it("offers a page every operation that the client's README lists", () => {
  const readme = readFileSync(join(ROOT, 'libs/client/README.md'), 'utf8');
  const [table = ''] = /^## Operations\n[^#]*/m.exec(readme) ?? [];
  const documented = table.split('\n').flatMap((row) => row.split('|')[2]?.match(/(?<=`)\w+(?=`)/g) ?? []);
  const idle = (): void => undefined;
  const client = browser.connectClient({ postMessage: idle, addEventListener: idle, terminate: idle });
  const offered = { ...browser, ...emergency, ...client };
  expect(documented).toContain('subscribeToPush');
  expect(documented.filter((name) => !(name in offered))).toEqual([]);
});
