import { expect, it } from '@jest/globals';
import type { NewRow } from '../../platform/database/index.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { insertRow } from '../../testing/tables.js';
import { StatementRepository } from './statement.repository.js';

const statementOf = (id: string, changes: Partial<NewRow<'statements'>>): NewRow<'statements'> => ({
  id,
  type: 'federation-terms',
  signer_key: 'k',
  text: `text ${id}`,
  shared: 1,
  origin: 'client',
  received_at: 7,
  ...changes,
});

describeOnBothEngines('StatementRepository', (databases) => {
  it('lists federation statements by type, also under a collation that ignores punctuation', async () => {
    const database = await databases.open();
    if (databases.provider === 'postgresql') {
      const collation = "CREATE COLLATION wordy (provider = icu, locale = 'en-u-ka-shifted')";
      const column = 'ALTER TABLE statements ALTER COLUMN conflict_key TYPE text COLLATE wordy';
      await database.write(async (tx) => {
        for (const sql of [collation, column]) await tx.execute(sql);
      });
    }
    await database.write(async (tx) => {
      for (const [id, key] of Object.entries({ b: 'federation-terms/x/1', a: 'federation-terms/8/1' }))
        await insertRow(tx, 'statements', statementOf(id, { conflict_key: key }));
      await insertRow(tx, 'statements', statementOf('c', { type: 'invite', conflict_key: 'invite/x/1' }));
    });
    const found = await new StatementRepository().listOnFederation(database, 'federation-terms');
    expect(found.map(({ id }) => id)).toEqual(['b', 'a']);
  });
});
