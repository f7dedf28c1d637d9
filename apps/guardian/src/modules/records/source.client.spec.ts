import { expect, it, jest } from '@jest/globals';
import { PeerUnreachableError } from '../peers/transport.js';
import { SourceClient } from './source.client.js';

it('puts a guardian last once its slow responses on a route add up to ten seconds', async () => {
  let now = 0;
  const timer = jest.spyOn(performance, 'now').mockImplementation(() => now);
  const peers = { safeCall: async (index: number) => ({ success: true, data: (now += index === 3 ? 6000 : 400) }) };
  const sources = new SourceClient(peers as never, {} as never);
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

it('skips a guardian for as long as its failure took', async () => {
  let now = 0;
  const timer = jest.spyOn(performance, 'now').mockImplementation(() => now);
  const askedAt: number[] = [];
  const safeCall = async () => {
    askedAt.push(now);
    now += 20_000;
    throw new PeerUnreachableError('CONNECTION_FAILED', 'no response');
  };
  const sources = new SourceClient({ safeCall } as never, { warn: () => undefined } as never);
  try {
    for (; now <= 80_000; now += 1000) await sources.post(2, 'payloadPiece', { manifestId: 'manifest', from: 0 });
  } finally {
    timer.mockRestore();
  }
  expect(askedAt).toEqual([0, 40_000, 80_000]);
});
