import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { parseLargeJson } from './large-json.js';

const LONG = 'AQID'.repeat(20_000);
const parse = (json: string): unknown => parseLargeJson(utf8(json), (key) => key === 'bytes');
/** Shows decoded members as text again. */
const asText = (value: unknown): string =>
  JSON.stringify(value, (_, each: unknown) => (each instanceof Uint8Array ? encodeBase64url(each) : each));

describe('JSON with long strings', () => {
  it('has its long binary members decoded, and its short ones left as text', () => {
    const json = JSON.stringify([{ label: 'é "\\', bytes: LONG }, { bytes: 'AQID' }, { bytes: `${LONG}AQ` }]);
    const parsed = parse(json) as { bytes: unknown }[];
    expect(parsed.map(({ bytes }) => bytes instanceof Uint8Array)).toEqual([true, false, true]);
    expect(asText(parsed)).toBe(json);
  });

  it.each([
    ['a long text beside it', `{"bytes":"${LONG}","text":"${LONG}"}`],
    ['a long name', `{"${LONG}":1}`],
    ['an escape', `{"bytes":"\\u0041QID${LONG}"}`],
    ['a repeated member', `{"bytes":"${LONG}","bytes":"AQ"}`],
    ['a string like the stand-in', `[{"bytes":"\\u00000"},{"text":"${LONG}"}]`],
    ['white space', ` { "bytes" :\n"${LONG}" } `],
  ])('means what JSON.parse says with %s', (_, json) => {
    expect(asText(parse(json))).toBe(JSON.stringify(JSON.parse(json)));
  });

  it.each([
    ['an open string', `{"bytes":"${LONG}`],
    ['a line feed', `{"text":"${LONG}\n"}`],
    ['other characters', `{"bytes":"${LONG}!!!!"}`],
    ['trailing bits', `{"bytes":"${LONG}AB"}`],
  ])('is rejected with %s', (_, json) => {
    expect(() => parse(json)).toThrow(/JSON|base64url/);
  });
});
