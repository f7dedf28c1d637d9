import { expect, it } from '@jest/globals';
import type { ReshareRecord } from '@wardkeep/protocol/internal';
import { PartsProgressService } from './parts-progress.service.js';

const [MINUTE, LARGEST] = [60_000, 16 * 1024 * 1024];
const configOf = (...indexes: number[]) => ({ guardians: indexes.map((index) => ({ index })) });

/** Guardian 3 is a newcomer, and the deadline is in a day. */
async function minutesWaited({ late = 3, bytes = 4 * LARGEST, isUnreachable = false, aheadMs = 0 }): Promise<number> {
  let now = aheadMs;
  const record = {
    id: 'reshare',
    conductor: 1,
    membership: { current: configOf(1, 2), size: {} },
    proposal: { successor: configOf(1, 2, 3), body: { deadline: 1440 * MINUTE } },
    batches: new Map([[1, { selected: { dealings: [] }, dealt: { awayFrom: () => [] }, lacking: [] }]]),
  } as unknown as ReshareRecord;
  const given = [
    null,
    { now: () => now },
    { list: async () => ({ size: 1 }) },
    { safeCall: async (index: number) => ({ data: { batches: index === late ? 0 : 1 } }) },
    { sumCommittedBytes: async () => bytes },
    { isUnreachable: () => isUnreachable },
  ];
  const progress = new PartsProgressService(
    ...(given as unknown as ConstructorParameters<typeof PartsProgressService>),
  );
  await progress.isComplete(record);
  now = 0;
  while (!(await progress.isComplete(record))) now += MINUTE;
  return now / MINUTE;
}

it('delays the freeze for a newcomer’s downloads at the minimum rate, up to half the time left', async () => {
  expect(await minutesWaited({})).toBe(69);
  expect(await minutesWaited({ bytes: 1000 * LARGEST })).toBe(720);
});

it.each([{ bytes: 4096 }, { late: 2 }, { isUnreachable: true }])('waits ten minutes with %j', async (options) => {
  expect(await minutesWaited(options)).toBe(10);
});

it('waits no longer for having begun while its clock was ahead', async () => {
  expect(await minutesWaited({ bytes: 4096, aheadMs: 600 * MINUTE })).toBe(10);
});
