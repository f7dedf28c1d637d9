import { describe, expect, it } from '@jest/globals';
import { setImmediate } from 'node:timers/promises';
import { PieceStream } from './piece-stream.js';

const bytes = (...values: number[]) => Uint8Array.from(values);

async function readAll(stream: PieceStream): Promise<number[]> {
  const all: number[] = [];
  for await (const piece of stream) all.push(...piece);
  return all;
}

describe('when the pieces of an upload are joined', () => {
  it('holds back a piece until the previous one is read, and ignores repeated ones', async () => {
    const stream = new PieceStream(4);
    await stream.put(0, bytes(1, 2));
    await stream.put(0, bytes(1, 2));
    let isStored = false;
    const waiting = Promise.race([stream.put(2, bytes(3, 4)), stream.put(2, bytes(3, 4))]).then(() => {
      isStored = true;
    });
    await setImmediate();
    expect(isStored).toBe(false);
    expect(await readAll(stream)).toEqual([1, 2, 3, 4]);
    await waiting;
  });

  it('throws BODY_INVALID for a gap and for too many bytes, and accepts the right piece afterwards', async () => {
    const stream = new PieceStream(2);
    await expect(stream.put(1, bytes(2))).rejects.toMatchObject({ code: 'BODY_INVALID' });
    await expect(stream.put(0, bytes(1, 2, 3))).rejects.toMatchObject({ code: 'BODY_INVALID' });
    await stream.put(0, bytes(1, 2));
    expect(await readAll(stream)).toEqual([1, 2]);
  });

  it('throws RESTORE_STALLED when no piece arrives', async () => {
    const stream = new PieceStream(2, 5);
    await stream.put(0, bytes(1));
    await expect(readAll(stream)).rejects.toMatchObject({ code: 'RESTORE_STALLED' });
  });

  it('releases a waiting sender when it is ended, and gives the reader the reason', async () => {
    const stream = new PieceStream(3);
    await stream.put(0, bytes(1));
    const waiting = stream.put(1, bytes(2));
    stream.end(new Error('cancelled'));
    await waiting;
    await expect(readAll(stream)).rejects.toThrow('cancelled');
  });
});
