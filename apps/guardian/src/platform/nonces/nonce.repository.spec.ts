import { beforeEach, describe, expect, it } from '@jest/globals';
import type { Compilable } from 'kysely';
import { FakeClock } from '../../testing/fake-clock.js';
import type { Database } from '../database/index.js';
import { NonceRepository } from './nonce.repository.js';

const MINUTE = 60_000;
const MOST_REMEMBERED = 20_000;
const valueOf = (number: number): Uint8Array => new Uint8Array(new Uint32Array([number]).buffer);

describe('when a read-only request carries a nonce', () => {
  const clock = new FakeClock(0);
  let stored: number;
  let nonces: NonceRepository;
  beforeEach(() => {
    stored = 0;
    clock.time = 0;
    const tx = {
      run: async (query: Compilable) => (query.compile().sql.startsWith('insert') ? (stored += 1) && 1 : 0),
    };
    nonces = new NonceRepository(
      { write: (unit: (on: typeof tx) => unknown) => unit(tx) } as unknown as Database,
      clock,
    );
  });
  const ask = (number: number, peer = 2) => nonces.useInMemory(`peer/${peer}`, valueOf(number), clock.now() + MINUTE);

  it('accepts the nonce once per peer, without a database write', async () => {
    expect([await ask(1), await ask(1), await ask(2), await ask(1, 3)]).toEqual([true, false, true, true]);
    expect(stored).toBe(0);
  });

  it('stores the nonce in the database while the in-memory set is full', async () => {
    for (let number = 0; number < MOST_REMEMBERED; number += 1) await ask(number);
    expect(stored).toBe(0);
    expect(await ask(MOST_REMEMBERED)).toBe(true);
    expect(stored).toBe(1);
    expect(await ask(0)).toBe(false);
    clock.time += 2 * MINUTE;
    expect(await ask(MOST_REMEMBERED + 1)).toBe(true);
    expect(stored).toBe(1);
  });
});
