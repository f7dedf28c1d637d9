import { describe, expect, it } from '@jest/globals';
import {
  clientContext,
  exportState,
  importState,
  memoryStore,
  openFederation,
  readState,
  type DeviceStore,
} from '@wardkeep/client/internal';
import { seededRng } from '@wardkeep/testing';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

interface Vector {
  /** What a store holds. */
  readonly stored: string;
  readonly passphrase: string;
  /** What `exportState` wrote, with `seededRng('device-state')`. */
  readonly sealed: string;
  /** What `exportPlainState` wrote. */
  readonly plain: string;
}

const vector = JSON.parse(readFileSync(join(ROOT, 'test/vectors/wardkeep/device-state.json'), 'utf8')) as Vector;
const imported = async (text: string, passphrase?: string): Promise<DeviceStore> => {
  const store = memoryStore();
  await importState({ store }, text, passphrase === undefined ? {} : { passphrase });
  return store;
};

/** A device state that an earlier version has stored or exported must be readable for ever. */
describe('when a device state of version 1 is read', () => {
  it('reads the stored state', async () => {
    const state = await readState({ store: memoryStore(vector.stored) });
    expect([state.federations.length, state.owners.length]).toEqual([1, 1]);
  });

  it('restores the guardians of epoch 2, with their chain, generations and terms', async () => {
    const { membership, urls } = await openFederation(clientContext({ store: memoryStore(vector.stored) }));
    expect(membership.chain.map(({ config }) => config.epoch)).toEqual([1, 2]);
    expect(membership.current.guardians.map(({ index }) => index)).toEqual([1, 3, 4, 5]);
    expect([membership.generationOf(2, 3), membership.name, urls.size]).toEqual([2, 'Harbour mint', 4]);
  });

  it('imports what was exported, with and without a passphrase', async () => {
    expect(await (await imported(vector.sealed, vector.passphrase)).load()).toBe(vector.stored);
    expect(await (await imported(vector.plain)).load()).toBe(vector.stored);
  });

  it('exports to the same text', async () => {
    const context = { store: memoryStore(vector.stored), rng: seededRng('device-state') };
    expect(await exportState(context, vector.passphrase)).toBe(vector.sealed);
  });
});
