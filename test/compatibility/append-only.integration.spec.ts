// @tier ci
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { ROOT } from '#scripts/processes.mjs';

const PROVIDERS = ['sqlite', 'postgresql'];

const namesIn = (root: string, provider: string): string[] =>
  readdirSync(join(root, 'prisma', provider, 'migrations'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();

/** The migrations in the order in which a node applies them, as lines of `sha256sum`. */
const found = (root: string): string[] =>
  PROVIDERS.flatMap((provider) =>
    namesIn(root, provider).map((name) => {
      const path = `${provider}/migrations/${name}/migration.sql`;
      const sql = readFileSync(join(root, 'prisma', path));
      return `${createHash('sha256').update(sql).digest('hex')}  ${path}`;
    }),
  );

/** The migrations in the order in which they were recorded. */
function recorded(root: string): string[] {
  const lines = readFileSync(join(root, 'prisma/migrations.sha256'), 'utf8').split('\n');
  return PROVIDERS.flatMap((provider) => lines.filter((line) => line.includes(`  ${provider}/`)));
}

describe('migrations', () => {
  it('are append-only: each is as recorded and in the recorded order (record a new one with `npm run migration -- --record`)', () => {
    expect(found(ROOT)).toEqual(recorded(ROOT));
  });

  it('have the same names on both engines, so that a share file restores to either', () => {
    expect(namesIn(ROOT, 'postgresql')).toEqual(namesIn(ROOT, 'sqlite'));
  });
});

describe('npm run migration', () => {
  const SCRIPT = 'apps/guardian/scripts/migration.mjs';
  const LOADER = join(ROOT, 'test/support/load-sources.mjs');
  let root: string;
  const run = (...args: string[]) =>
    spawnSync(process.execPath, ['--import', LOADER, join(root, SCRIPT), ...args], { encoding: 'utf8' });
  const folderOf = (provider: string, name: string): string => join(root, 'prisma', provider, 'migrations', name);

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'wardkeep-migration-script-'));
    for (const path of ['prisma', 'apps/guardian/scripts', 'apps/guardian/package.json', 'apps/guardian/src/platform'])
      cpSync(join(ROOT, path), join(root, path), { recursive: true, verbatimSymlinks: true });
    symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'));
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  it('appends a migration for both engines, also after one that is dated in the future', () => {
    expect(run('rows', '--data').status).toBe(0);
    for (const provider of PROVIDERS)
      renameSync(folderOf(provider, namesIn(root, provider).at(-1)!), folderOf(provider, '90000101000000_rows'));
    appendFileSync(join(root, 'prisma/model.prisma'), '\nmodel Extra {\n  id String @id\n}\n');
    expect(run('extra').status).toBe(0);
    expect(found(root)).not.toEqual(recorded(root));
    expect(run('--record').status).toBe(0);
    expect(found(root)).toEqual(recorded(root));
    expect(found(root)).toEqual(expect.arrayContaining(found(ROOT)));
    for (const provider of PROVIDERS) {
      expect(namesIn(root, provider).slice(-2)).toEqual(['90000101000000_rows', '90000101000001_extra']);
      const sql = readFileSync(join(folderOf(provider, '90000101000001_extra'), 'migration.sql'), 'utf8');
      expect(sql.match(/CREATE TABLE "\w+"/g)).toEqual(['CREATE TABLE "Extra"']);
    }
  }, 60_000);

  it('neither regenerates the first migration nor records an edit of it', () => {
    expect(run('--initial').status).toBe(2);
    expect(found(root)).toEqual(found(ROOT));
    appendFileSync(join(folderOf('postgresql', '00000000000000_initial'), 'migration.sql'), '-- edited\n');
    expect(run('--record')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('changed after it was recorded'),
    });
    expect(recorded(root)).toEqual(recorded(ROOT));
    expect(found(root)).not.toEqual(recorded(root));
  }, 60_000);
});
