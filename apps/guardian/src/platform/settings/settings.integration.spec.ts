import { expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { SettingsRepository } from './settings.repository.js';

describeOnBothEngines('SettingsRepository', (databases) => {
  it('stores one value per key', async () => {
    const database = await databases.open();
    const settings = new SettingsRepository(database);
    expect(await settings.find('mail')).toBeNull();
    const seen = await database.write(async (tx) => {
      const isNew = [await settings.insert(tx, 'mail', 'a'), await settings.insert(tx, 'mail', 'b')];
      return [...isNew, await settings.find('mail', tx), await settings.find('mail')];
    });
    expect(seen).toEqual([true, false, 'a', null]);
    await database.write((tx) => settings.save(tx, 'mail', 'c'));
    expect([await settings.find('mail'), await settings.find('mail-cursor')]).toEqual(['c', null]);
  });

  it('removes a value only if it matches the expected one', async () => {
    const database = await databases.open();
    const settings = new SettingsRepository(database);
    const removed = await database.write(async (tx) => {
      await settings.save(tx, 'setup-code', 'x');
      return [
        await settings.remove(tx, 'setup-code', 'y'),
        await settings.remove(tx, 'setup-code', 'x'),
        await settings.remove(tx, 'setup-code'),
      ];
    });
    expect(removed).toEqual([false, true, false]);
  });
});
