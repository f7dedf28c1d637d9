import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import * as z from 'zod';
import { isProtocolError } from '../errors.js';
import { parseJsonFile } from './json-file.js';

const schema = z.strictObject({ name: z.string(), ports: z.array(z.strictObject({ port: z.int() })).optional() });
const read = (text: string) => parseJsonFile(Buffer.from(text), schema, 'file');

describe('when a JSON file is read', () => {
  it('accepts a byte order mark, UTF-16, Windows line ends and indentation with no-break spaces', () => {
    const bytes = Buffer.from('\uFEFF{\r\n\u00a0 "name": "Zoë\u00a0B"\r\n}\r\n', 'utf16le');
    expect(parseJsonFile(bytes, schema, 'file')).toEqual({ name: 'Zoë\u00a0B' });
  });

  it.each([
    ['{\r\n"name": "Zoë",\r\n}', 'file, line 2: invalid JSON: remove the comma after the last entry'],
    ['{\n"name": "Zoë"\n"ports": []}', 'file, line 3: invalid JSON: a comma is missing before this entry'],
    ['{\n// Zoë\n"name": ""}', 'file, line 2: invalid JSON: JSON has no comments'],
    [
      '{\n"name": “Zoë”}',
      'file, line 2: invalid JSON: put keys and text in straight double quotes, and check the commas',
    ],
    ['{\n\n"name": "C:\\Zoë"}', 'file, line 3: invalid JSON: write a backslash as \\\\'],
    ['{"name": "Zoë",\n"name": "Ada"}', 'file, line 2: name appears twice'],
    ['{\n"Name": "Zoë"}', 'file, line 2: unknown key Name'],
    ['{"name": "Zoë", "ports": [\n{}]}', 'file, line 2: ports[0].port is missing'],
    ['{"name": "Zoë", "ports": [{\n"port": "80"}]}', 'file, line 2: ports[0].port must be a number without quotes'],
    ['[]', 'file, line 1: the content must be an object'],
    [' \n', 'file is empty'],
    ['['.repeat(100_000), 'file has too many lists and objects'],
  ])('throws TEXT_INVALID with the location, without quoting the value (%#)', (text, message) => {
    expect(() => read(text)).toThrow(expect.objectContaining({ code: 'TEXT_INVALID', message }));
  });

  it('takes the last value of a repeated key where that is allowed', () => {
    const bytes = Buffer.from('{"name": "Zoë", "name": "Ada"}');
    expect(parseJsonFile(bytes, schema, 'file', { allowsRepeatedKeys: true })).toEqual({ name: 'Ada' });
  });

  it('gives a value or TEXT_INVALID for any text', async () => {
    const unit = fc.constantFrom(...'{}[]:,\n/\\1\u00a0"', '"name"', '"ports"', '"__proto__"', 'null');
    const property = fc.property(fc.oneof(fc.string({ unit }), fc.json()), (text) => {
      try {
        expect(read(text)).toHaveProperty('name');
      } catch (error) {
        expect(isProtocolError(error, 'TEXT_INVALID')).toBe(true);
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 1000 });
  });
});
