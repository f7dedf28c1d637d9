// @tier ci
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { PassThrough } from 'node:stream';
import { LIMITS } from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { BodyStream, MAX_BODY_MS } from './body-stream.js';

const KIB = 1024;

describe('when a body arrives slowly', () => {
  beforeEach(() => void jest.useFakeTimers({ doNotFake: ['nextTick'] }));
  afterEach(() => void jest.useRealTimers());

  /** Sends one chunk a second, and then stalls unless `ends`. Resolves to the length or error code, and the seconds until it. */
  async function upload(chunks: readonly number[], ends: boolean) {
    const request = Object.assign(new PassThrough(), { headers: {} });
    let outcome: number | string | undefined;
    new BodyStream(request as unknown as Request, LIMITS.payloadBytes, () => undefined).rest().then(
      (bytes) => (outcome = bytes.length),
      (error: { code: string }) => (outcome = error.code),
    );
    for (let seconds = 0; seconds * 1000 < MAX_BODY_MS; seconds++) {
      if (outcome !== undefined) return { outcome, seconds };
      if (seconds < chunks.length) request.write(Buffer.alloc(chunks[seconds]!));
      else if (seconds === chunks.length && ends) request.end();
      await jest.advanceTimersByTimeAsync(1000);
    }
    throw new Error('the body outlasted the longest time');
  }

  it('accepts the largest payload at the minimum rate', async () => {
    const chunks = Array.from({ length: 1024 }, () => 16 * KIB);
    expect(await upload(chunks, true)).toEqual({ outcome: LIMITS.payloadBytes, seconds: 1025 });
  });

  it('throws BODY_TOO_SLOW soon after it stalls, however fast it began', async () => {
    expect(await upload([8192 * KIB], false)).toEqual({ outcome: 'BODY_TOO_SLOW', seconds: 31 });
  });

  it('throws BODY_TOO_SLOW if it only trickles after a fast start', async () => {
    const chunks = [8192 * KIB, ...Array.from({ length: 200 }, () => 1)];
    expect(await upload(chunks, true)).toEqual({ outcome: 'BODY_TOO_SLOW', seconds: 31 });
  });
});
