import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, utf8 } from './bytes.js';
import {
  base64urlLength,
  base64urlPieces,
  consumeBytes,
  decodeLargeBase64url,
  discardBytes,
  encodeLargeBase64url,
  GrowingBytes,
} from './large-bytes.js';

const MIB = 1024 * 1024;
const bytesOf = (length: number) => new Uint8Array(length).map((_, at) => at * 31 + (at >> 8));

describe('base64url in pieces', () => {
  it.each([0, 1, 2, 3, 12_287, 12_288, 12_289, 24_578])('agrees with the plain codec for %i bytes', (length) => {
    const bytes = bytesOf(length);
    const text = encodeBase64url(bytes);
    expect([[...base64urlPieces(bytes)].join(''), encodeLargeBase64url(bytes)]).toEqual([text, text]);
    expect(base64urlLength(length)).toBe(text.length);
    expect([decodeLargeBase64url(text), decodeLargeBase64url(utf8(text))].map(encodeBase64url)).toEqual([text, text]);
  });

  it.each(['A', 'AB', 'AA==', 'AA A', 'AA+/', 'AAé'])('rejects a long text that ends in "%s"', (end) => {
    const text = 'A'.repeat(16_384) + end;
    for (const form of [text, utf8(text)])
      expect(() => decodeLargeBase64url(form)).toThrow(expect.objectContaining({ code: 'BYTES_MALFORMED' }));
  });
});

describe('discarding bytes', () => {
  it('frees a large buffer at once, through any view of it, and twice without harm', () => {
    const whole = new Uint8Array(MIB);
    discardBytes(whole.subarray(10, 20));
    discardBytes(whole);
    expect(whole.buffer.byteLength).toBe(0);
  });

  it('only wipes a view of a small buffer, which others may share', () => {
    const shared = new Uint8Array(4).fill(7);
    discardBytes(shared.subarray(1, 3));
    expect([...shared]).toEqual([7, 0, 0, 7]);
  });

  it('also happens when their use fails', () => {
    const bytes = Uint8Array.of(7);
    expect(() => consumeBytes(bytes, () => decodeLargeBase64url('!'))).toThrow('base64url');
    expect([...bytes]).toEqual([0]);
  });
});

it('collects chunks, and frees each buffer that it outgrows', () => {
  const growing = new GrowingBytes();
  growing.append(new Uint8Array(MIB).fill(1));
  const outgrown = growing.bytes;
  growing.append(Uint8Array.of(2, 3));
  expect([outgrown.length, growing.length, ...growing.bytes.subarray(-3)]).toEqual([0, MIB + 2, 1, 2, 3]);
});
