import { describe, expect, it } from '@jest/globals';
import { encodeCanonicalIdentity, parseCanonicalIdentity, readCanonicalIdentity } from './canonical-identity.js';

describe('parseCanonicalIdentity', () => {
  it('accepts a canonical identity, which can be split and encoded', () => {
    const identity = parseCanonicalIdentity('v2|ANNA ERIKSSON MARIA|1974-08-12');
    expect(readCanonicalIdentity(identity)).toEqual({
      words: ['ANNA', 'ERIKSSON', 'MARIA'],
      dateOfBirth: '1974-08-12',
    });
    expect(new TextDecoder().decode(encodeCanonicalIdentity(identity))).toBe('v2|ANNA ERIKSSON MARIA|1974-08-12');
  });

  it('keeps a word that occurs twice', () => {
    expect(parseCanonicalIdentity('v2|ANA GARCIA GARCIA|1974-08-12')).toContain('GARCIA GARCIA');
  });

  it.each([
    ['unsorted words', 'v2|MARIA ANNA|1974-08-12'],
    ['another version', 'v1|ANNA MARIA|1974-08-12'],
    ['a spelling that is not folded', 'v2|MUELLER|1974-08-12'],
    ['lower case', 'v2|anna|1974-08-12'],
    ['two spaces', 'v2|ANNA  MARIA|1974-08-12'],
    ['a space at the end', 'v2|ANNA |1974-08-12'],
    ['no word', 'v2||1974-08-12'],
    ['a line end', 'v2|ANNA|1974-08-12\n'],
    ['an extra field', 'v2|ANNA|1974-08-12|X'],
    ['too many bytes', `v2|${'A'.repeat(900)}|1974-08-12`],
    ['a non-string value', 7],
    ['null', null],
  ])('throws IDENTITY_MALFORMED for %s', (_, value) => {
    expect(() => parseCanonicalIdentity(value)).toThrow(expect.objectContaining({ code: 'IDENTITY_MALFORMED' }));
  });

  it('throws IDENTITY_DATE_INVALID for a day that does not exist', () => {
    expect(() => parseCanonicalIdentity('v2|ANNA|1974-02-31')).toThrow(
      expect.objectContaining({ code: 'IDENTITY_DATE_INVALID' }),
    );
  });
});
