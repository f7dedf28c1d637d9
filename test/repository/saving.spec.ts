import { expect, it } from '@jest/globals';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const UNCONFIRMED = /window\.print\(|navigator\.share\(|\.download = |\sdownload=/;

it('the web apps download, print and share only through useSaving, which asks the user to check', () => {
  const sources = ['apps/admin/src', 'apps/portal/src', 'libs/ui/src']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
    )
    .filter((path) => /\.tsx?$/.test(path));
  expect(sources.filter((path) => UNCONFIRMED.test(readFileSync(join(ROOT, path), 'utf8'))).sort()).toEqual([
    'libs/ui/src/saving/saving-notice.tsx',
    'libs/ui/src/saving/use-saving.tsx',
  ]);
});
