import { expect, it } from '@jest/globals';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { updateRows } from '../../testing/tables.js';
import { LoginsRepository } from './logins.repository.js';
import { OperatorsRepository } from './operators.repository.js';
import { PasskeysRepository } from './passkeys.repository.js';

describeOnBothEngines('operator repositories', (databases) => {
  const open = async () => {
    const database = await databases.open();
    const operators = new OperatorsRepository(database);
    const isNew = await database.write(async (tx) => [
      await operators.hasAny(tx),
      await operators.insert(tx, 'bob', 'viewer', 'hash', 1),
      await operators.insert(tx, 'ada', 'admin', 'hash', 2),
      await operators.insert(tx, 'ada', 'viewer', 'other', 3),
    ]);
    expect(isNew).toEqual([false, true, true, false]);
    return { database, operators };
  };
  const login = { operator_name: 'ada', created_at: 10, expires_at: 100, by_cookie: 1, stepped_up_until: 0 };

  it('list accounts by name, and the mail addresses of operators who may vote', async () => {
    const { database, operators } = await open();
    await database.write(async (tx) => {
      await operators.setMail(tx, 'ada', 'a@example.org');
      await operators.setMail(tx, 'bob', 'b@example.org');
      expect(await operators.listVotersMail(tx)).toEqual(['a@example.org']);
    });
    expect((await operators.list()).map(({ name, role, mail }) => [name, role, mail])).toEqual([
      ['ada', 'admin', 'a@example.org'],
      ['bob', 'viewer', 'b@example.org'],
    ]);
  });

  it('count a password attempt once, and clear failures, lockout and disabling on reset', async () => {
    const { database, operators } = await open();
    const counted = await database.write(async (tx) => [
      await operators.countAttempt(tx, 'ada', 0, 50),
      await operators.countAttempt(tx, 'ada', 0, 60),
      await operators.disable(tx, 'ada', 7),
      await operators.disable(tx, 'eve', 7),
    ]);
    expect(counted).toEqual([true, false, true, false]);
    expect(await operators.find('ada')).toMatchObject({ failures: 1, locked_until: 50, disabled_at: 7 });
    await database.write((tx) => operators.reset(tx, 'ada', 'viewer', 'new'));
    const reset = { failures: 0, locked_until: 0, disabled_at: null, role: 'viewer', password_hash: 'new' };
    expect(await operators.find('ada')).toMatchObject(reset);
  });

  it('reject a row with an unknown role', async () => {
    const { database, operators } = await open();
    await database.write((tx) => updateRows(tx, 'operators', { role: 'king' }, { name: 'ada' }));
    await expect(operators.find('ada')).rejects.toThrow('database column role');
    await expect(operators.list()).rejects.toThrow('database column role');
  });

  it('find a login only until it expires, idles, is revoked or its operator is disabled', async () => {
    const { database, operators } = await open();
    const logins = new LoginsRepository(database);
    const token = Uint8Array.of(1);
    await database.write(async (tx) => {
      await logins.insert(tx, { ...login, id: 'a', token_hash: token, last_used_at: 20 });
      await logins.insert(tx, { ...login, id: 'b', token_hash: Uint8Array.of(2), last_used_at: 20, created_at: 5 });
    });
    expect(await logins.findLive(token, 30, 10)).toMatchObject({ id: 'a', role: 'admin', by_cookie: 1 });
    expect(await logins.findLive(token, 100, 10)).toBeNull();
    expect(await logins.findLive(token, 30, 20)).toBeNull();
    expect((await logins.listLive(null, 30, 10)).map(({ id }) => id)).toEqual(['b', 'a']);
    expect(await logins.listLive('bob', 30, 10)).toEqual([]);
    const revoked = await database.write(async (tx) => [
      await logins.revoke(tx, 'a', 'bob', 31),
      await logins.revoke(tx, 'a', 'ada', 31),
      await logins.revoke(tx, 'a', null, 32),
    ]);
    expect(revoked).toEqual([false, true, false]);
    expect([await logins.isLive('a', 30, 10), await logins.isLive('b', 30, 10)]).toEqual([false, true]);
    await database.write((tx) => operators.disable(tx, 'ada', 33));
    expect(await logins.isLive('b', 30, 10)).toBe(false);
  });

  it('count passkeys per operator, record each use once, and consume a challenge once', async () => {
    const { database } = await open();
    const passkeys = new PasskeysRepository(database, new SettingsRepository(database));
    const key = { id: 'k', operator_name: 'ada', label: 'x', public_key: Uint8Array.of(1), counter: 3, created_at: 1 };
    const isNew = await database.write(async (tx) => [
      await passkeys.insert(tx, key, true),
      await passkeys.insert(tx, key, false),
    ]);
    expect(isNew).toEqual([true, false]);
    expect([...(await passkeys.countByOperator())]).toEqual([['ada', 1]]);
    const found = await passkeys.find('k');
    const used = await database.write(async (tx) => [
      await passkeys.countUse(tx, found!, 4, 5),
      await passkeys.countUse(tx, found!, 5, 6),
      await passkeys.spendChallenge(tx, 'c', 9, 2),
      await passkeys.spendChallenge(tx, 'c', 9, 2),
      await passkeys.remove(tx, 'k', 'bob'),
      await passkeys.isByPassword('k', tx),
      await passkeys.remove(tx, 'k', null),
      await passkeys.isByPassword('k', tx),
    ]);
    expect(used).toEqual([true, false, true, false, false, true, true, false]);
  });
});
