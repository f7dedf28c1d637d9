import { expect, it, jest } from '@jest/globals';
import { SourceClient } from './source.client.js';

it('puts a guardian last once its slow responses on a route add up to ten seconds', async () => {
  let now = 0;
  const timer = jest.spyOn(performance, 'now').mockImplementation(() => now);
  const peers = { safeCall: async (index: number) => ({ success: true, data: (now += index === 3 ? 6000 : 400) }) };
  const sources = new SourceClient({ now: () => now } as never, peers as never, {} as never);
  const asked: number[] = [];
  try {
    while (asked.length < 50) {
      const [index] = sources.slowestLast([3, 2, 1], 'payloadPiece') as [number];
      await sources.post(index, 'payloadPiece', { manifestId: 'manifest', from: 0 });
      asked.push(index);
    }
  } finally {
    timer.mockRestore();
  }
  expect(asked).toEqual([3, 3, ...Array<number>(48).fill(2)]);
  expect(sources.slowestLast([3, 2, 1], 'backupCopies')).toEqual([3, 2, 1]);
});
