import { expect, it } from '@jest/globals';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { encodeDeviceState, EMPTY_STATE, parseDeviceState, type DeviceState } from './device-state.js';
import { memoryStore, readState } from './store.js';

function textWith(byte: number): string {
  const id = 'A'.repeat(43);
  const owner = { federationId: id, key: id, seed: SecretBytes.from(new Uint8Array(32).fill(byte)), createdAt: 1 };
  return encodeDeviceState({ ...EMPTY_STATE, owners: [owner] } as DeviceState);
}

it('reads what the store has, whatever an earlier reader or another process has done', async () => {
  const store = memoryStore(textWith(1));
  const { owners } = await readState({ store });
  owners.pop()!.seed.wipe();
  expect(await readState({ store })).toEqual(await parseDeviceState(textWith(1)));
  expect(encodeDeviceState(await readState({ store }))).toBe(textWith(1));
  await store.save(textWith(2));
  expect(encodeDeviceState(await readState({ store }))).toBe(textWith(2));
});
