import { Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from '@jest/globals';
import type { StreamableFile } from '@nestjs/common';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import type { Response } from 'express';
import { framedResponse, streamResponse } from './stream-response.js';

/** A response whose client reads one piece per `take()`; `stall()` fires its socket timeout. */
function slowResponse() {
  const taken: string[] = [];
  let take = (): void => undefined;
  let stall = (): void => undefined;
  const write = (piece: Buffer, _: unknown, done: () => void): void => {
    taken.push(piece.toString());
    take = done;
  };
  const response = Object.assign(new Writable({ highWaterMark: 1, write }), {
    setTimeout: (_: number, then: () => void) => (stall = then),
  });
  return { response: response as never as Response, taken, take: () => take(), stall: () => stall() };
}

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

async function* pieces(count: number, onEnd: () => void = () => undefined): AsyncGenerator<string> {
  try {
    for (let at = 0; at < count; at++) yield await Promise.resolve(String(at));
  } finally {
    onEnd();
  }
}

describe('when a response is streamed', () => {
  it('respects backpressure, and leaks no listener', async () => {
    const { response, taken, take } = slowResponse();
    const sent = streamResponse(response, pieces(20));
    for (let at = 1; at <= 20; at++) {
      await turn();
      expect(taken).toHaveLength(at);
      expect(response.listenerCount('close')).toBe(1);
      take();
    }
    await expect(sent).resolves.toBe(true);
    expect(response.listenerCount('close')).toBe(0);
  });

  it('aborts a stalled response, and closes its source', async () => {
    const { response, taken, stall } = slowResponse();
    let isSourceClosed = false;
    const sent = streamResponse(
      response,
      pieces(20, () => (isSourceClosed = true)),
    );
    await turn();
    stall();
    await expect(sent).resolves.toBe(false);
    expect([taken, isSourceClosed]).toEqual([['0'], true]);
  });
});

describe('framedResponse', () => {
  it.each([0, 1, 100_000])('streams the whole frame of a payload of %i bytes', async (length) => {
    const body = { release: 'text', payload: new Uint8Array(length).fill(7) };
    const streamed = await buffer((framedResponse(body) as StreamableFile).getStream());
    expect(streamed.equals(encodeBodyWhole(body).bytes)).toBe(true);
  });
});
