import { expect, it } from '@jest/globals';
import { ParcelTurnService } from './parcel-turn.service.js';

const [MINUTE, LARGE, RECIPIENT] = [60_000, 16 * 1024 * 1024, 2];

function holder(index: number) {
  const state = { now: 0, held: 5, down: [] as number[] };
  const guardians = [1, 2, 3, 4, 5].map((each) => ({ index: each }));
  const federation = { current: async () => ({ current: { guardians } }), ownPosition: () => ({ index }) };
  const status = { isUnreachable: (each: number) => state.down.includes(each) };
  const given = [null, { now: () => state.now }, federation, status, { count: async () => state.held }];
  const turns = new ParcelTurnService(...(given as unknown as ConstructorParameters<typeof ParcelTurnService>));
  const sendsAt = (minutes: number): Promise<boolean> => {
    state.now = minutes * MINUTE;
    return turns.maySend(RECIPIENT, LARGE);
  };
  return { state, turns, sendsAt };
}

it('sends a small backup at once, and a large one after three minutes for each guardian ahead', async () => {
  const { turns, sendsAt } = holder(4);
  expect(await turns.maySend(RECIPIENT, 4096)).toBe(true);
  expect([await sendsAt(100), await sendsAt(105), await sendsAt(106)]).toEqual([false, false, true]);
  expect(await holder(1).sendsAt(100)).toBe(true);
});

it('does not wait for unreachable guardians', async () => {
  const { state, sendsAt } = holder(4);
  state.down = [1, 3];
  expect(await sendsAt(0)).toBe(true);
});

it('waits again after another holder’s delivery and after an absence, but not after its own delivery', async () => {
  const { state, turns, sendsAt } = holder(3);
  await sendsAt(0);
  state.held -= 1;
  expect([await sendsAt(3), await sendsAt(6)]).toEqual([false, true]);
  state.held -= 1;
  turns.noteDelivered(RECIPIENT);
  expect(await sendsAt(7)).toBe(true);
  turns.noteAbsent(RECIPIENT);
  expect([await sendsAt(20), await sendsAt(23)]).toEqual([false, true]);
});
