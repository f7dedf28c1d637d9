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
  it('lists the same statements for a list of types as a query that is compiled afresh', async () => {
    const database = await databases.open();
    await database.write(async (tx) => {
      for (const type of ['vote', 'veto', 'ticket'])
        for (const claim of ['a', 'b'])
          await insertRow(tx, 'statements', statementOf(`${type} ${claim}`, { type, claim_id: claim }));
    });
    const statements = new StatementRepository();
    for (const claims of [['a'], ['b'], ['a', 'b']]) {
      for (const types of [[], ['veto'], ['ticket', 'vote'], ['veto', 'vote']] as const) {
        const about = { claim_id: claims };
        const listed = await statements.list(database, about, types);
        expect(listed).toHaveLength(claims.length * types.length);
        expect(await statements.listWhole(database, about, types)).toMatchObject(listed);
        expect(await statements.list(database, about, types, { limit: 1 })).toEqual(listed.slice(0, 1));
      }
    }
  });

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
