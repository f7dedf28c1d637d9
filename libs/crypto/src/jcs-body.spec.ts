import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { canonicalizeReceived, canonicalizeSent } from './jcs-body.js';

/** The encoding with which releases 0.8 and 0.9 sign and check responses, without their limit on depth. */
function formerEncoding(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map(formerEncoding).join(',')}]`;
  const members = Object.entries(value)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .filter(([, member]) => member !== undefined);
  return `{${members.map(([name, member]) => `${JSON.stringify(name)}:${formerEncoding(member)}`).join(',')}}`;
}

const UNITS = ['\ud7fe', '\ud7ff', '\ud800', '\udbff', '\udc00', '\udfff', '\ue000', 'd800', '\\', '"', '\n', 'a'];
const text = fc.oneof(
  fc.string({ unit: fc.constantFrom(...UNITS), maxLength: 4 }),
  fc.constantFrom('__proto__', 'toJSON', '9', '10'),
);
const { body } = fc.letrec<{ body: object; value: unknown }>((tie) => ({
  body: fc.array(fc.tuple(text, tie('value')), { maxLength: 6 }).map((members) => Object.fromEntries(members)),
  value: fc.oneof(
    { maxDepth: 3 },
    text,
    fc.double(),
    fc.constantFrom(null, undefined, true, -0, Infinity, Number.NaN, 1e21),
    fc.array(tie('value'), { maxLength: 3 }),
    tie('body'),
  ),
}));
const overTheWire = (value: object): object => JSON.parse(JSON.stringify(value));

describe('the canonical form of a body', () => {
  it('has the bytes of earlier releases, for the sender and for the receiver', async () => {
    let forms = '';
    const property = fc.property(body, (value) => {
      const former = formerEncoding(value);
      expect([canonicalizeSent(value), canonicalizeReceived(overTheWire(value))]).toEqual([former, former]);
      forms += former;
    });
    await fc.assert(property, { numRuns: 1000, seed: 8785 });
    for (const part of ['\\ud800":', '\u{10000}', '\ud7ffd800', '"__proto__":{', '"toJSON":', '1e+21'])
      expect(forms).toContain(part);
  });

  it('is the same on both sides for a value with toJSON and for an array with holes', () => {
    const value = { at: new Date(0), holes: Object.assign([], { 1: 1 }) };
    expect(canonicalizeSent(value)).toBe('{"at":"1970-01-01T00:00:00.000Z","holes":[null,1]}');
    expect(canonicalizeReceived(overTheWire(value))).toBe(canonicalizeSent(value));
  });

  it.each(['1e999', '-1e999', '-0', '-1e-999'])('does not exist for a received %s', (number) => {
    expect(() => canonicalizeReceived(JSON.parse(`{"a":[${number}]}`))).toThrow('must be finite and not -0');
  });

  it.each([canonicalizeSent, canonicalizeReceived])('nests 64 deep and no deeper in %p', (encode) => {
    const nested = (depth: number): string => `${'['.repeat(depth)}1${']'.repeat(depth)}`;
    expect(encode(JSON.parse(nested(64)))).toBe(nested(64));
    for (const depth of [65, 20_000]) expect(() => encode(JSON.parse(nested(depth)))).toThrow('at most 64 deep');
  });
});
