import { describe, expect, it } from '@jest/globals';
import {
  changeState,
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

const read = (name: string): unknown =>
  JSON.parse(readFileSync(join(ROOT, `test/vectors/wardkeep/${name}.json`), 'utf8'));
const first = read('device-state') as Vector;
/** The same state in version 3, and further ones that together have every member which that version added. */
const third = read('device-state-3') as Vector & { readonly states: Record<string, string> };
/** The same for version 4. */
const fourth = read('device-state-4') as typeof third;
/** The same for version 5. Its states include those of earlier versions that it stores differently. */
const fifth = read('device-state-5') as typeof third;
/** The same for version 6, with a state that has every member which it added. */
const sixth = read('device-state-6') as typeof third;
/** The same for version 7. */
const seventh = read('device-state-7') as typeof third;
/** The same for version 8. */
const eighth = read('device-state-8') as typeof third;
const imported = async (text: string, passphrase?: string): Promise<DeviceStore> => {
  const store = memoryStore();
  await importState({ store }, text, passphrase === undefined ? {} : { passphrase });
  return store;
};

/** A device state that was stored or exported must be readable for ever. */
describe.each([
  [1, first],
  [3, third],
  [4, fourth],
  [5, fifth],
  [6, sixth],
  [7, seventh],
  [8, eighth],
])('when a device state of version %i is read', (_version, vector) => {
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
    expect(await (await imported(vector.sealed, vector.passphrase)).load()).toBe(eighth.stored);
    expect(await (await imported(vector.plain)).load()).toBe(eighth.stored);
  });

  it('exports to the frozen text of version 8', async () => {
    const context = { store: memoryStore(vector.stored), rng: seededRng('device-state') };
    expect(await exportState(context, vector.passphrase)).toBe(eighth.sealed);
  });
});

const STATES = [third, fourth, fifth, sixth, seventh, eighth].flatMap(({ states }) => Object.entries(states));

it.each(STATES)('writes the state "%s" as it was read, in version 8', async (name, stored) => {
  const store = memoryStore(stored);
  await changeState({ store }, (state) => state);
  expect(await store.load()).toBe((fifth.states[name] ?? stored).replace(/^\{"version":[3-7],/, '{"version":8,'));
});
