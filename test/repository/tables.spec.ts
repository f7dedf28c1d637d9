import { describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const GUARDIAN = 'apps/guardian/src/';
const TABLES = [...readFileSync(join(ROOT, 'prisma/model.prisma'), 'utf8').matchAll(/@@map\("(\w+)"\)/g)].map(
  ([, name]) => name!,
);
const ANY = TABLES.join('|');
const WRITES = [`\\b(?:insertInto|insertIfAbsent|upsert|updateTable|deleteFrom)\\(\\s*'(${ANY})\\b`];
const READS = [`\\b(?:selectFrom|selectRows|countRows|innerJoin|leftJoin|read)\\(\\s*'(${ANY})\\b`];
const RAW_SQL = /['"`](?:SELECT|INSERT INTO|UPDATE|DELETE FROM) /;

/** These only read, in one query over several tables, what no single repository could answer. */
const JOINS = new Map([
  // These are the early format's tables of the same names.
  ['early-format/early-rows.repository.ts', ['backups', 'federation_configs', 'node_keys']],
  ['repair/shared-id.repository.ts', ['statements']],
  ['monitoring/metrics/stored-counts.repository.ts', ['backups', 'claims', 'outbox']],
  ['monitoring/usage.repository.ts', ['absent_parcels', 'backups', 'invites', 'owners', 'payloads']],
  ['backups/storage/absent-parcel.repository.ts', ['backups', 'epoch_parts']],
  ['backups/storage/backup.repository.ts', ['owners', 'statements']],
  ['backups/storage/retained-version.repository.ts', ['backups', 'statements']],
  ['backups/retention/due-versions.repository.ts', ['backups', 'statements']],
  ['backups/storage/version-invite.repository.ts', ['backups', 'invites', 'owners']],
  ['backups/storage/epoch-part.repository.ts', ['backups']],
  ['backups/storage/owner-history.repository.ts', ['backups', 'settings']],
  ['backups/policies/plan-key.repository.ts', ['backups', 'statements']],
  [
    'backups/storage/stored-version.repository.ts',
    ['backup_parts', 'backups', 'epoch_parts', 'settings', 'statements'],
  ],
  ['auth/logins.repository.ts', ['operators']],
  ['cases/case-note.repository.ts', ['claims']],
  ['cases/claim-counts.repository.ts', ['claims', 'statements']],
  ['cases/contested-claim.repository.ts', ['backups', 'claim_names', 'claims', 'statements']],
  ['claims/claim-name.repository.ts', ['backups', 'claims']],
  ['claims/claim.repository.ts', ['claim_names', 'releases', 'statements']],
  ['claims/evidence/evidence.repository.ts', ['statements']],
  ['claims/identity/kept-details.repository.ts', ['statements']],
  ['claims/status/release.repository.ts', ['backups']],
  ['notifications/queue/notification.repository.ts', ['claims']],
  ['records/record-log.repository.ts', ['backups', 'statements']],
  ['statements/equivocation.repository.ts', ['statements']],
]);

/** Finds which of the tables a text names in one of some forms. */
const named = (text: string, forms: readonly string[]): string[] =>
  forms.flatMap((form) => [...text.matchAll(new RegExp(form, 'g'))].map(([, table]) => table!));

describe("when the guardian's sources are searched for table access", () => {
  const files = execFileSync('git', ['ls-files', GUARDIAN], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');
  const product = files
    .filter((path) => path.endsWith('.ts') && !/\.(spec|fixture)\.ts$|\/testing\//.test(path))
    .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') }))
    .map(({ path, text }) => ({
      // A repository may keep its queries in a file beside it.
      name: path
        .slice(GUARDIAN.length)
        .replace(/^modules\//, '')
        .replace(/-queries\.ts$/, '.repository.ts'),
      hasRawSql: RAW_SQL.test(text),
      writes: new Set(named(text, WRITES)),
      reads: new Set(named(text, READS)),
    }));
  const ownersOf = (table: string): string[] => [
    ...new Set(product.filter(({ writes }) => writes.has(table)).map(({ name }) => name)),
  ];

  it.each(TABLES)('finds exactly one file that writes %s', (table) => {
    expect(ownersOf(table)).toHaveLength(1);
  });

  it('finds raw SQL only in the database layer', () => {
    const outside = product.filter(({ name, hasRawSql }) => hasRawSql && !name.startsWith('platform/database/'));
    expect(outside.map(({ name }) => name)).toEqual([]);
  });

  it("finds no read outside a table's repository, except for the listed joins", () => {
    const strangers = product.flatMap(({ name, reads }) =>
      [...reads]
        .filter((table) => !ownersOf(table).includes(name))
        .filter((table) => JOINS.get(name)?.includes(table) !== true)
        .map((table) => `${name} reads ${table}`),
    );
    expect(strangers).toEqual([]);
  });
});
