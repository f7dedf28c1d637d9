// @tier ci
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { utf8 } from '@wardkeep/crypto/internal';
import { decodeFrame, encodeBodyWhole, FRAME_TYPE } from '@wardkeep/protocol/internal';
import { mutatedBytes, outcomesOf } from '@wardkeep/testing';
import * as fc from 'fast-check';
import { ProblemError } from '../problem/index.js';
import { BodyReaderService } from './body-reader.service.js';

const [JSON_LIMIT, PAYLOAD_LIMIT] = [60, 20];
const FRAME = encodeBodyWhole({ part: { index: 2, sealed: 'ü\n"\\' }, payload: Uint8Array.of(10, 0, 255, 10) }).bytes;
const DEEP = utf8(`${'['.repeat(13)}${']'.repeat(13)}\n`);

describe('when the body of a request is framed', () => {
  it.each([false, true])(
    'decodes fuzzed frames as the client does, or throws a coded error (signed: %s)',
    async (isSigned) => {
      const inputs = fc.tuple(mutatedBytes(FRAME, FRAME, DEEP), fc.integer({ min: 1, max: 50 }));
      const outcomes = await outcomesOf(
        inputs,
        async ([bytes, size]) => {
          const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) =>
            Buffer.from(bytes.subarray(at * size, (at + 1) * size)),
          );
          const request = Object.assign(Readable.from(chunks, { objectMode: false }), {
            headers: { 'content-type': FRAME_TYPE },
          });
          let held = 0;
          const reader = new BodyReaderService({ open: () => (count: number) => (held += count) } as never);
          const digest = isSigned ? createHash('sha256').update(bytes).digest('base64url') : undefined;
          const rules = { limit: JSON_LIMIT, pool: 'public', address: 'caller', digest } as never;
          try {
            const { value, payload } = await reader.readFrame(request as never, {} as never, rules, PAYLOAD_LIMIT);
            const rest = Uint8Array.from(await payload.read());
            if (typeof value !== 'object' || value === null || !bytes.includes(0x0a)) return 'no frame';
            expect({ ...value, payload: rest }).toEqual(decodeFrame(bytes));
            return 'frame';
          } finally {
            expect(held).toBeLessThanOrEqual(JSON_LIMIT + PAYLOAD_LIMIT);
          }
        },
        500,
        [ProblemError],
      );
      expect(outcomes).toEqual(
        expect.arrayContaining(['BODY_TOO_LARGE', 'JSON_MALFORMED', 'JSON_TOO_COMPLEX', 'frame']),
      );
    },
  );
});
