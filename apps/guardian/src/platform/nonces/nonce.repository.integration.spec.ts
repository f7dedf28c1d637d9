import { expect, it, jest } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { countWhere } from '../../testing/tables.js';
import { NonceRepository } from './nonce.repository.js';

describeOnBothEngines('when nonces have expired', (databases) => {
  it('deletes them even if the clock was set back since the last cleanup', async () => {
    const database = await databases.open();
    const clock = new FakeClock();
    const nonces = new NonceRepository(database, clock);
    const passed = jest.spyOn(performance, 'now');
    try {
      passed.mockReturnValue(0);
      expect(await nonces.use('test', Uint8Array.of(1), clock.time)).toBe(true);
      clock.time -= 86_400_000;
      expect(await nonces.use('test', Uint8Array.of(2), clock.time - 1)).toBe(true);
      expect(await nonces.use('test', Uint8Array.of(2), clock.time - 1)).toBe(false);
      passed.mockReturnValue(3_600_000);
      expect(await nonces.use('test', Uint8Array.of(3), clock.time)).toBe(true);
      expect(await countWhere(database, 'nonces', { purpose: 'test', value: Uint8Array.of(2) })).toBe(0);
    } finally {
      passed.mockRestore();
    }
  });
});
