import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { fetchTransport } from './transport.js';

const KIB = 1024;

describe('when a large response arrives slowly', () => {
  beforeEach(() => void jest.useFakeTimers());
  afterEach(() => void jest.useRealTimers());

  /** Delivers one chunk a second, and then stalls unless `ends`. Resolves to the outcome and the seconds until it. */
  async function download(chunks: readonly number[], ends: boolean) {
    let body!: ReadableStreamDefaultController<Uint8Array>;
    const stream = new ReadableStream<Uint8Array>({ start: (controller) => void (body = controller) });
    const transport = fetchTransport(async (_url, init) => {
      init?.signal?.addEventListener('abort', () => body.error(init.signal?.reason));
      return new Response(stream);
    });
    let [received, outcome] = [0, ''];
    const transfer = { stallMs: 15_000, onBytes: (bytes: number) => void (received = bytes) };
    transport.send({ url: 'https://a.example', method: 'GET', path: '/', timeoutMs: 3_600_000, transfer }).then(
      () => (outcome = 'ok'),
      (error: { kind: string }) => (outcome = error.kind),
    );
    for (let seconds = 0; seconds < 1000; seconds++) {
      if (outcome !== '') return { outcome, seconds, received };
      if (seconds < chunks.length) body.enqueue(new Uint8Array(chunks[seconds]!));
      else if (seconds === chunks.length && ends) body.close();
      await jest.advanceTimersByTimeAsync(1000);
    }
    throw new Error('the request never ended');
  }

  it('waits as long as it makes progress', async () => {
    const chunks = Array.from({ length: 200 }, () => 20 * KIB);
    expect(await download(chunks, true)).toEqual({ outcome: 'ok', seconds: 201, received: 4000 * KIB });
  });

  it('times out soon after it stalls, however fast it began', async () => {
    expect(await download([8192 * KIB], false)).toMatchObject({ outcome: 'timeout', seconds: 15 });
  });

  it('times out if it only trickles', async () => {
    const chunks = Array.from({ length: 200 }, () => 100);
    expect(await download(chunks, true)).toMatchObject({ outcome: 'timeout', seconds: 16 });
  });
});
