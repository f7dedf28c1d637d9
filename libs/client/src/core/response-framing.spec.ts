import { describe, expect, it } from '@jest/globals';
import { encodeBodyWhole, FRAME_TYPE, JSON_TYPE, LIMITS } from '@wardkeep/protocol/internal';
import { mutatedBytes, outcomesOf } from '@wardkeep/testing';
import * as fc from 'fast-check';
import { fetchTransport, TransportError } from './transport.js';

const HEAD = { part: { index: 2, sealed: 'ü\n"' } };

async function receive(type: string, content: Uint8Array | ReadableStream<Uint8Array>): Promise<unknown> {
  const response = new Response(content as Uint8Array<ArrayBuffer>, { headers: { 'content-type': type } });
  const transport = fetchTransport(() => Promise.resolve(response));
  return (await transport.send({ url: 'https://node.example/', path: '/', method: 'GET', timeoutMs: 60_000 })).body;
}

describe('the body of a response', () => {
  it('is a value, or undefined, for any bytes', async () => {
    const samples = [HEAD, { ...HEAD, payload: Uint8Array.of(10, 0, 255, 10) }].map(
      (each) => encodeBodyWhole(each).bytes,
    );
    const inputs = fc.tuple(fc.constantFrom(FRAME_TYPE, JSON_TYPE), mutatedBytes(...samples));
    const outcomes = await outcomesOf(inputs, async ([type, bytes]) => {
      const body = await receive(type, bytes);
      if (body === undefined) return 'unreadable';
      if (type === JSON_TYPE) return 'json';
      expect(body).toMatchObject({ payload: bytes.subarray(bytes.indexOf(0x0a) + 1) });
      return 'frame';
    });
    expect(outcomes).toEqual(['frame', 'json', 'unreadable']);
  });

  it('is read only up to a bound', async () => {
    const mebibyte = new Uint8Array(1024 * 1024);
    let sent = 0;
    const endless = new ReadableStream<Uint8Array>({
      pull(controller) {
        sent += mebibyte.length;
        controller.enqueue(mebibyte);
      },
    });
    await expect(receive(FRAME_TYPE, endless)).rejects.toThrow(TransportError);
    expect(sent).toBeLessThan(2 * LIMITS.payloadBytes);
  });
});
