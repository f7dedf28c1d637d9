import { describe, expect, it } from '@jest/globals';
import { parseBoundedJson } from './bounded-json.js';

const parse = (text: string, most = 10): unknown => parseBoundedJson(Buffer.from(text), most);
const tooComplex = expect.objectContaining({ code: 'JSON_TOO_COMPLEX' });

describe('when JSON is parsed', () => {
  it.each(['{"a":[1,{"b":"]}[{,"}],"c\\\\":"\\"[[["}', '"\\\\"', '7', '[]', '""', ' [ 1 , 2 ] '])(
    'accepts %s',
    (text) => {
      expect(parse(text)).toEqual(JSON.parse(text));
    },
  );

  it('throws JSON_TOO_COMPLEX above the value or depth limit, even for malformed JSON', () => {
    expect(parse(`[${Array(10).fill(1).join()}]`)).toHaveLength(10);
    expect(() => parse(`[${Array(11).fill(1).join()}`)).toThrow(tooComplex);
    expect(() => parse('[]'.repeat(11))).toThrow(tooComplex);
    expect(parse('['.repeat(12) + ']'.repeat(12), 100)).toHaveLength(1);
    expect(() => parse('['.repeat(13), 100)).toThrow(tooComplex);
  });

  it('ignores brackets and commas inside strings, however they are escaped', () => {
    expect(parse(JSON.stringify('[{,"\\'.repeat(100)))).toBe('[{,"\\'.repeat(100));
  });

  it.each(['', '{', '"a', '"a\\"', '\u0000'])('throws JSON_MALFORMED for %j', (text) => {
    expect(() => parse(text)).toThrow(expect.objectContaining({ code: 'JSON_MALFORMED' }));
  });
});
