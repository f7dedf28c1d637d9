import { describe, expect, it } from '@jest/globals';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Reads, SqlValue } from '../../../platform/database/index.js';
import { migrate } from '../../../platform/database/migrations.js';
import { openDatabase } from '../../../platform/database/open-database.js';
import { Reader } from '../../../platform/database/reader.js';
import { BackupRepository } from './backup.repository.js';
import { PlanKeyRepository } from '../policies/plan-key.repository.js';
import { StoredVersionRepository } from './stored-version.repository.js';

const keys = new PlanKeyRepository();
/** The queries that page through all backups, with sample arguments. */
const PAGED: readonly [string, (backups: BackupRepository, reader: Reads) => Promise<unknown>][] = [
  ['versions with shares', (_, reader) => new StoredVersionRepository().pageIds(reader, ['committed'], 'm', 200)],
  ['owners', (backups, reader) => backups.listOwners(reader, 'm', 200)],
  ['lookup ids of earlier epochs', (backups, reader) => backups.listLookupsBefore(reader, 2, 100)],
  ['plan keys of earlier epochs', (_, reader) => keys.listSealedBefore(reader, 2, 100)],
  ['policies after a cursor', (_, reader) => keys.pagePolicies(reader, 5, 100)],
  ['a count of committed versions', (backups, reader) => backups.countCommitted(reader, 5)],
];

describe('when a node holds a million backups', () => {
  it.each(PAGED)('finds %s by an index, without a sort', async (_, ask) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardkeep-plans-'));
    const location = { provider: 'sqlite', path: join(folder, 'guardian.db') } as const;
    await migrate(location);
    const database = await openDatabase(location);
    const plans: string[] = [];
    class Explainer extends Reader {
      protected override async rows(sql: string, params: readonly SqlValue[]): Promise<unknown[]> {
        const steps = await database.query(`EXPLAIN QUERY PLAN ${sql}`, params, { detail: 'text' });
        plans.push(...steps.map(({ detail }) => detail));
        return [];
      }
    }
    await ask(new BackupRepository(), new Explainer());
    expect(plans).toEqual([expect.stringMatching(/^SEARCH \w+ USING (COVERING )?INDEX /)]);
    await database.close();
    await rm(folder, { recursive: true });
  });
});
