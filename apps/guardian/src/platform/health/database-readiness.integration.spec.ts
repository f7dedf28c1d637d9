import { expect, it, jest } from '@jest/globals';
import pg from 'pg';
import { describeOnBothEngines } from '../../testing/databases.js';
import { findRow, insertRow } from '../../testing/tables.js';
import type { Database, DatabaseLocation } from '../database/index.js';
import { SettingsRepository } from '../settings/settings.repository.js';
import { DatabaseReadiness } from './database-readiness.js';

const readinessOf = (database: Database, location: DatabaseLocation): DatabaseReadiness =>
  new DatabaseReadiness(database, new SettingsRepository(database), {
    database: location,
    file: { freeBytesFloor: 0 },
  });
const lastWrite = (database: Database) => findRow(database, 'settings', { key: 'last-write-check' });

/** Makes a database read-only, as after a failover. */
async function setReadOnly(location: DatabaseLocation, database: Database, isReadOnly: boolean): Promise<void> {
  if (location.provider === 'sqlite') {
    // The pragma is per connection, so reopening the database clears it.
    if (isReadOnly) await database.write((tx) => tx.execute('PRAGMA query_only = ON'));
    return;
  }
  const client = new pg.Client({ connectionString: location.url });
  await client.connect();
  try {
    await client.query('SET default_transaction_read_only = off');
    const name = new URL(location.url).pathname.slice(1);
    await client.query(`ALTER DATABASE ${name} SET default_transaction_read_only = ${isReadOnly ? 'on' : 'off'}`);
    await client.query(
      'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = $1 AND pid <> pg_backend_pid()',
      [name],
    );
  } finally {
    await client.end();
  }
}

describeOnBothEngines('database readiness', (databases) => {
  it('is false while the database is read-only', async () => {
    const location = await databases.create();
    const database = await databases.open(location);
    const readiness = readinessOf(database, location);
    expect(await readiness.check()).toBe(true);
    await setReadOnly(location, database, true);
    const put = () => database.write((tx) => insertRow(tx, 'settings', { key: 'x', value: 'x' }));
    await expect(put()).rejects.toMatchObject({ code: 'DATABASE_READ_ONLY', status: 503 });
    expect(await readiness.findFault()).toBe('DATABASE_READ_ONLY');
    expect(await readinessOf(database, location).check()).toBe(false);
    await setReadOnly(location, database, false);
    expect(await readinessOf(await databases.open(location), location).check()).toBe(true);
  });

  it('is false for a slow check, which is no fault', async () => {
    const location = await databases.create();
    const database = await databases.open(location);
    const readiness = readinessOf(database, location);
    jest.spyOn(database, 'freeBytes').mockReturnValueOnce(new Promise(() => undefined));
    expect(await Promise.all([readiness.check(), readiness.findFault()])).toEqual([false, null]);
  });

  it('costs one write for repeated checks', async () => {
    const location = await databases.create();
    const database = await databases.open(location);
    const readiness = readinessOf(database, location);
    await Promise.all([readiness.check(), readiness.check()]);
    const first = await lastWrite(database);
    expect(first).not.toBeNull();
    for (let asked = 0; asked < 5; asked++) await readiness.check();
    expect(await lastWrite(database)).toEqual(first);
  });
});
