import { expect, it } from '@jest/globals';
import { SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import type { Database } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { RootKey } from '../../platform/keystore/root-key.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { MAX_UNKNOWN, UnknownOperatorRepository } from './unknown-operator.repository.js';

const repositoryOn = (database: Database): UnknownOperatorRepository =>
  new UnknownOperatorRepository(
    new Keystore(new RootKey(SecretBytes.from(new Uint8Array(32).fill(5))), database, systemRng),
  );
const COUNT = { n: 'integer' } as const;

describeOnBothEngines('when logins use unknown operator names', (databases) => {
  it('counts each attempt once', async () => {
    const database = await databases.open();
    const unknown = repositoryOn(database);
    await database.write(async (tx) => {
      expect(await unknown.find(tx, 'eve')).toBeNull();
      expect(await unknown.countAttempt(tx, 'eve', 0, 0)).toBe(true);
      expect(await unknown.countAttempt(tx, 'eve', 0, 0)).toBe(false);
      expect(await unknown.countAttempt(tx, 'eve', 1, 50)).toBe(true);
      expect(await unknown.countAttempt(tx, 'eve', 1, 50)).toBe(false);
      expect(await unknown.find(tx, 'eve')).toMatchObject({ failures: 2, locked_until: 50 });
      expect(await unknown.find(tx, 'Eve')).toBeNull();
    });
  });

  it('bounds the stored names, and evicts those with the fewest failures', async () => {
    const database = await databases.open();
    const unknown = repositoryOn(database);
    await database.write(async (tx) => {
      for (let failures = 0; failures < 5; failures++)
        await unknown.countAttempt(tx, 'tried until it locked', failures, 9);
      // Inserted in bulk: only the eviction by the last names is under test.
      const names = Array.from({ length: MAX_UNKNOWN - 50 }, (_unused, at) => Buffer.from(`flood ${String(at)}`));
      for (let from = 0; from < names.length; from += 500) {
        const some = names.slice(from, from + 500);
        const rows = some.map(() => '(?, 1, 0)').join(', ');
        await tx.execute(`INSERT INTO unknown_operators (name_tag, failures, locked_until) VALUES ${rows}`, some);
      }
      for (let at = 0; at < 100; at++) await unknown.countAttempt(tx, `late ${String(at)}`, 0, 0);
      const [row] = await tx.query('SELECT COUNT(*) AS n FROM unknown_operators', [], COUNT);
      expect(row?.n).toBe(MAX_UNKNOWN);
      expect(await unknown.find(tx, 'tried until it locked')).toMatchObject({ failures: 5 });
      expect(await unknown.find(tx, 'late 99')).toMatchObject({ failures: 1 });
    });
  });
});
