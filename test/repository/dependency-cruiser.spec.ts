// @tier ci
import { afterAll, expect, it } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const folder = mkdtempSync(join(tmpdir(), 'wardkeep-imports-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Each file of a guardian, with the file from which it imports a type. */
const IMPORTS = {
  'modules/claims/a': '../inheritance/b',
  'modules/inheritance/b': '../backups/c',
  'modules/backups/c': '../repair/d',
  'modules/repair/d': '../log/e',
  'modules/log/e': './f',
  'modules/log/f': './e',
  'platform/g': '../modules/unlisted/h',
  'modules/unlisted/h': '../log/e',
  'modules/log/i.spec': '../claims/a',
};

function violationsIn(source: string, imports: Record<string, string>): string[] {
  for (const [name, imported] of Object.entries(imports)) {
    const path = join(folder, source, `${name}.ts`);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `import type { T } from '${imported}.js';\nexport type U = T;\n`);
  }
  const program = join(ROOT, 'node_modules/dependency-cruiser/bin/dependency-cruiser.mjs');
  const config = join(ROOT, 'test/repository/dependency-cruiser.mjs');
  const { stdout } = spawnSync(process.execPath, [program, '--config', config, '--output-type', 'json', source], {
    cwd: folder,
    encoding: 'utf8',
  });
  const found = JSON.parse(stdout).summary.violations.map(
    ({ rule, from }: { rule: { name: string }; from: string }) => `${rule.name} ${from.split('/src/')[1]}`,
  );
  return found.sort();
}

it('reports cycles, upward imports and unlisted modules, and exempts specs', () => {
  expect(violationsIn('apps/guardian/src', IMPORTS)).toEqual([
    'module-imports-only-lower modules/backups/c.ts',
    'module-imports-only-lower modules/claims/a.ts',
    'module-is-listed modules/unlisted/h.ts',
    'module-is-listed platform/g.ts',
    'no-cycle modules/log/e.ts',
    'platform-imports-no-module platform/g.ts',
  ]);
});

it("reports a cycle between the protocol's folders although no file is in a cycle", () => {
  const imports = {
    'claims/a': '../decision/b',
    'decision/b': '../claims/c',
    'claims/c': '../limits',
    limits: './unlisted/d',
    'unlisted/d': 'zod',
  };
  expect(violationsIn('libs/protocol/src', imports)).toEqual([
    'folder-imports-only-lower decision/b.ts',
    'folder-is-listed limits.ts',
    'shared-file-imports-no-folder limits.ts',
  ]);
});

it("reports the client's upward imports, unlisted folders, loose files and imports of an entry point", () => {
  const imports = {
    'core/a': 'zod',
    'claimant/b': '../core/a',
    'owner/c': '../claimant/b',
    'unlisted/d': '../core/a',
    loose: './core/a',
    current: './loose',
    index: './claimant/b',
    'owner/e': '../index',
    'portable/index': '../index',
  };
  expect(violationsIn('libs/client/src', imports)).toEqual([
    'folder-imports-no-entry-point owner/e.ts',
    'folder-imports-only-lower owner/c.ts',
    'folder-is-listed unlisted/d.ts',
    'loose-file-is-entry-point current.ts',
  ]);
});
