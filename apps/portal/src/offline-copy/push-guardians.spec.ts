import { describe, expect, it } from '@jest/globals';
import { type PushClient, renewSubscriptions } from './push-guardians.js';
import type { PushScopes } from './push-scopes.js';

/** By index: how many of her two backups a guardian holds, or how it fails. */
type Guardians = Record<number, number | 'silent' | 'false key'>;

/** A browser, and federations in which two guardians are wanted. */
function deviceWith(...known: string[]) {
  const registered = new Set(known);
  const scopes: PushScopes = {
    list: async () => [...registered],
    remove: async (name) => void registered.delete(name),
    subscribe: async (name, key) => {
      registered.add(name);
      if (key === 'false key') throw new Error('invalid key');
      return `endpoint of ${name}`;
    },
  };
  async function renew(federations: Record<string, Guardians>) {
    const told: string[] = [];
    const ids = Object.keys(federations).map((federationId) => ({ federationId }));
    const client = {
      overview: async () => ({ federations: [...ids, { federationId: 'unused' }], backups: [...ids, ...ids] }),
      fetchPushKeys: async (id: string) => ({
        wanted: 2,
        guardians: Object.entries(federations[id]!).map(([index, how]) => ({
          index: Number(index),
          key: how === 'silent' ? null : String(how),
        })),
      }),
      subscribeToPush: async (input: { federationId: string; guardian: number; endpoint: string }) => {
        const name = `${input.federationId}/${String(input.guardian)}/`;
        const held = federations[input.federationId]![input.guardian];
        if (held === 0 || input.endpoint !== `endpoint of ${name}`) throw new Error('NOT_ENROLLED');
        told.push(name);
        return held;
      },
    };
    const reach = await renewSubscriptions(client as unknown as PushClient, scopes);
    return { told, confirmed: reach.map(({ confirmed }) => confirmed) };
  }
  return { renew, registered };
}

describe('when a device renews its push subscriptions', () => {
  it('subscribes to as many guardians as are wanted, in each federation', async () => {
    const { renew, registered } = deviceWith();
    const told = ['a/1/', 'a/2/', 'b/1/', 'b/2/'];
    expect(await renew({ a: { 1: 2, 2: 2, 3: 2 }, b: { 1: 2, 2: 2, 3: 2 } })).toEqual({ told, confirmed: [2, 2] });
    expect([...registered]).toEqual(told);
  });

  it.each(['silent', 'false key', 0, 1] as const)('does not count a guardian with: %s', async (how) => {
    const { told, confirmed } = await deviceWith().renew({ a: { 1: how, 2: 2, 3: 2, 4: 2 } });
    expect([told.slice(-2), confirmed]).toEqual([['a/2/', 'a/3/'], [2]]);
  });

  it('stays with its guardians, and keeps the scope of one who is silent', async () => {
    const { renew, registered } = deviceWith('a/3/', 'a/4/');
    expect((await renew({ a: { 1: 2, 2: 2, 3: 2, 4: 2 } })).told).toEqual(['a/3/', 'a/4/']);
    expect(await renew({ a: { 1: 2, 2: 2, 3: 'silent', 4: 2 } })).toEqual({ told: ['a/4/', 'a/1/'], confirmed: [2] });
    expect([...registered]).toEqual(['a/3/', 'a/4/', 'a/1/']);
  });

  it('replaces a guardian who has left, and forgets a federation without backups', async () => {
    const { renew, registered } = deviceWith('a/1/', 'a/2/', 'unused/1/');
    await renew({ a: { 2: 2, 3: 2, 4: 2 } });
    expect([...registered]).toEqual(['a/2/', 'a/3/']);
  });

  it.each([
    [{ 1: 'silent', 2: 'silent', 3: 2 }, 1],
    [{ 1: 'silent', 2: 'silent', 3: 'silent' }, 0],
    [{ 1: 1, 2: 1, 3: 1 }, 3],
  ] as const)('reports for %j that %i have confirmed', async (guardians, count) => {
    expect((await deviceWith().renew({ a: guardians })).confirmed).toEqual([count]);
  });
});
