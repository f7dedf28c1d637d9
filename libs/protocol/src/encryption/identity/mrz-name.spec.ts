import { describe, expect, it } from '@jest/globals';
import { parseMrzName } from './mrz-name.js';
import { normalizeIdentity } from './normalize-identity.js';
import { identityInputOf } from './typed-identity.js';

const malformed = expect.objectContaining({ code: 'MRZ_MALFORMED' });

describe('parseMrzName', () => {
  it('reads the first line of a passport', () => {
    expect(parseMrzName('P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<')).toEqual({
      surname: 'ERIKSSON',
      givenNames: 'ANNA MARIA',
      mayBeTruncated: false,
    });
  });

  it('reads the first line of a TD2 document and the third of a TD1 card', () => {
    expect(parseMrzName('I<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<').surname).toBe('ERIKSSON');
    expect(parseMrzName('ERIKSSON<<ANNA<MARIA<<<<<<<<<<').givenNames).toBe('ANNA MARIA');
  });

  it('reads a state whose code is one letter', () => {
    expect(parseMrzName('P<D<<MUSTERMANN<<ERIKA<<<<<<<<<<<<<<<<<<<<<<').surname).toBe('MUSTERMANN');
  });

  it('reads a name without given names, in lower case and with spaces', () => {
    expect(parseMrzName(' arkfreith <<< ')).toEqual({ surname: 'ARKFREITH', givenNames: '', mayBeTruncated: false });
  });

  it('flags a name that fills the last position as possibly truncated', () => {
    expect(parseMrzName('PPUTOPAPANDROPOULOUS<<JONATHON<WARREN<TREVOR').mayBeTruncated).toBe(true);
    expect(parseMrzName('PAPANDROPOULOUS<<JONATHON<ALEC').mayBeTruncated).toBe(true);
    expect(parseMrzName('PAPANDROPOULOUS<<JONATHON<WARREN<TREVOR').mayBeTruncated).toBe(true);
  });

  it.each([
    ['no primary identifier', 'P<IND<<AHMADI<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<'],
    ['no primary identifier, cut off', 'P<IND<<AHMADI'],
    ['no primary identifier, in a name field', '<<AHMADI'],
  ])('reads a line with %s', (_, line) => {
    expect(parseMrzName(line)).toEqual({ surname: '', givenNames: 'AHMADI', mayBeTruncated: false });
  });

  it('reads a whole MRZ, with or without line breaks', () => {
    const passport = ['P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<', 'L898902C36UTO7408122F1204159ZE184226B<<<<<10'];
    const td2 = ['I<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<', 'D231458907UTO7408122F1204159<<<<<<<6'];
    const td1 = ['I<UTOD231458907<<<<<<<<<<<<<<<', '7408122F1204159UTO<<<<<<<<<<<6', 'ERIKSSON<<ANNA<MARIA<<<<<<<<<<'];
    for (const lines of [passport, td2, td1]) {
      for (const joined of [lines.join('\r\n'), lines.join(''), `\uFEFF${lines.join(' ')} `]) {
        expect(parseMrzName(joined)).toMatchObject({ surname: 'ERIKSSON', givenNames: 'ANNA MARIA' });
      }
    }
  });

  it('uses the state code to distinguish a line without trailing fillers from a bare name', () => {
    expect(parseMrzName('P<UTOERIKSSON<<ANNA').surname).toBe('ERIKSSON');
    expect(parseMrzName('PDUTOERIKSSON<<ANNA').surname).toBe('ERIKSSON');
    expect(parseMrzName('PACHECO<<ANNA').surname).toBe('PACHECO');
    expect(parseMrzName('I<MADE<SUDARSA<<AYU').surname).toBe('I MADE SUDARSA');
  });

  it('collapses double fillers in given names, and accepts an unknown state on a full line', () => {
    expect(parseMrzName('ERIKSSON<<ANNA<<MARIA').givenNames).toBe('ANNA MARIA');
    expect(parseMrzName('P<QQQERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<').surname).toBe('ERIKSSON');
  });

  it.each([
    ['an empty string', ''],
    ['fillers only', '<<<<<'],
    ['a space in the place of a filler', 'ERIKSSON<<ANNA MARIA'],
    ['a space in a whole line', 'P<UTOERIKSSON<<ANNA MARIA<<<<<<<<<<<<<<<<<<<<'],
    ['a digit', 'ERIKSS0N<<ANNA'],
    ['an accent', 'MÜLLER<<ERIKA'],
    ['a truncated passport line with an unknown state', 'P<QQQERIKSSON<<ANNA'],
    ['the second line of a passport', 'L898902C36UTO7408122F1204159ZE184226B<<<<<10'],
  ])('throws MRZ_MALFORMED for %s', (_, line) => {
    expect(() => parseMrzName(line)).toThrow(malformed);
  });
});

describe('an identity that an older client stored with a space in its line', () => {
  it.each([
    ['ERIKSSON<<ANNA MARIA', 'v2|ANNAMARIA ERIKSSON|1974-08-12'],
    ['P<UTOERIKS SON<<ANNA', 'v2|ANNA ERIKSSON|1974-08-12'],
    ['Anna Maria Eriksson', 'v2|ANNA ERIKSSON MARIA|1974-08-12'],
  ])('keeps the canonical form of %s', (surname, canonical) => {
    const stored = identityInputOf({ surname, givenNames: '', dateOfBirth: '1974-08-12' });
    expect(normalizeIdentity(stored, Date.UTC(2030, 0)).canonical).toBe(canonical);
  });
});
