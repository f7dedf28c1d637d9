import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import type { ProtocolErrorCode } from '../../errors.js';
import { isTruncationOf, parseMrzName } from './mrz-name.js';
import { NAME_FIELD_MAXIMUM } from './name-words.js';
import { BORN, canonical, normalize } from './names.fixture.js';
import type { CyrillicLanguage } from './transliteration/cyrillic.js';

interface Names {
  surname: string;
  givenNames: string;
}
interface Pair extends Names {
  note: string;
  mrz: string;
  cyrillicLanguage?: CyrillicLanguage;
}

const vectors = JSON.parse(
  readFileSync(new URL('../../../../../test/vectors/icao9303/mrz-pairs.json', import.meta.url), 'utf8'),
) as {
  pairs: Pair[];
  same: { note: string; one: Names; other: Names }[];
  different: { note: string; one: Names; other: Names }[];
  truncated: (Names & { mrz: string })[];
};

const withCode = (code: ProtocolErrorCode) => expect.objectContaining({ name: 'ProtocolError', code });

describe("when a passport's visual zone and MRZ are compared", () => {
  it.each(vectors.pairs)('$note: $surname / $givenNames equals $mrz', ({ surname, givenNames, mrz, ...language }) => {
    const more = language.cyrillicLanguage === undefined ? {} : { cyrillicLanguage: language.cyrillicLanguage };
    const visual = canonical(surname, givenNames, more);
    const machine = parseMrzName(mrz);
    expect(canonical(machine.surname, machine.givenNames)).toBe(visual);
    // The raw MRZ line in either field, in lower case, and with the fields swapped.
    expect(canonical(mrz, '')).toBe(visual);
    expect(canonical('', mrz.toLowerCase())).toBe(visual);
    expect(canonical(givenNames, surname, more)).toBe(visual);
    expect(canonical(surname.toLowerCase(), givenNames.toUpperCase(), more)).toBe(visual);
    expect(canonical(surname.normalize('NFD'), givenNames.normalize('NFD'), more)).toBe(visual);
  });

  it.each(vectors.same)('treats as the same identity: $note', ({ one, other }) => {
    expect(canonical(other.surname, other.givenNames)).toBe(canonical(one.surname, one.givenNames));
  });

  it.each(vectors.different)('treats as different identities: $note', ({ one, other }) => {
    expect(canonical(one.surname, one.givenNames)).not.toBe(canonical(other.surname, other.givenNames));
  });

  it('distinguishes two people born on different days', () => {
    expect(canonical('ERIKSSON', 'ANNA')).not.toBe(canonical('ERIKSSON', 'ANNA', { dateOfBirth: '1974-08-13' }));
  });
});

describe('when the MRZ truncates a name', () => {
  it.each(vectors.truncated)('$mrz is recognised as a truncation, not a match', ({ surname, givenNames, mrz }) => {
    const machine = parseMrzName(mrz);
    const short = canonical(machine.surname, machine.givenNames);
    const full = normalize(surname, givenNames);
    expect(machine.mayBeTruncated).toBe(true);
    expect(short).not.toBe(full.canonical);
    expect(full.warnings).toContain('MRZ_TRUNCATES');
    expect(isTruncationOf(short, full.canonical)).toBe(true);
    expect(isTruncationOf(full.canonical, short)).toBe(false);
    const line = normalize(mrz, '');
    expect(line.canonical).toBe(short);
    expect(line.warnings).toContain('MRZ_TRUNCATED');
  });

  it.each([
    ['another person', canonical('BENNET', 'DINGO')],
    ['another date', canonical('BENNEL WOOLOO', 'DIN', { dateOfBirth: '1974-08-13' })],
    ['two words that abbreviate the same word', canonical('WARR WARR', 'DINGO')],
  ])('does not treat %s as a truncation', (_, other) => {
    const full = canonical('BENNELONG WOOLOOMOOLOO WARRANDYTE WARNAMBOOL', 'DINGO POTOROO');
    expect(isTruncationOf(other, full)).toBe(false);
  });

  it('does not treat a name as a truncation of itself', () => {
    expect(isTruncationOf(canonical('A', 'B'), canonical('A', 'B'))).toBe(false);
  });
});

describe('the canonical and display forms of a name', () => {
  it('sorts the words of both names by bytes and keeps the date', () => {
    expect(canonical('van der Muellen', 'Martin')).toBe('v2|DER MARTIN MULLEN VAN|1974-08-12');
  });

  it('canonicalises an unknown day or month to 01, and displays it as typed', () => {
    const born = (dateOfBirth: string) => normalize('Ahmadi', 'A', { dateOfBirth });
    expect(born('1974-XX-XX')).toMatchObject({ display: 'AHMADI, A, 1974-XX-XX', dateOfBirth: '1974-XX-XX' });
    expect(born('1974-XX-XX').canonical).toBe(born('1974-01-01').canonical);
    expect(born('1974-08-XX').canonical).toBe(born('1974-08-01').canonical);
  });

  it('displays words in the typed order, with both spellings where states differ', () => {
    expect(normalize('Müller-Lüdenscheidt', 'Jan').display).toBe(
      'MUELLER LUEDENSCHEIDT / MULLER LUDENSCHEIDT, JAN, 1974-08-12',
    );
    expect(normalize('Åkesson', 'Ñusta Ä').display).toBe('AAKESSON / AKESSON, NUSTA AE / NXXUSTA A, 1974-08-12');
    expect(normalize('Erdős Fűző', 'Đuro Ø').display).toBe('ERDOS FUZO / ERDOES FUEZOE, DURO OE / DJURO O, 1974-08-12');
    expect(normalize('MUELLER', 'JAN').display).toBe('MUELLER, JAN, 1974-08-12');
    expect(normalize('', 'Sukarno').display).toBe('SUKARNO, 1974-08-12');
  });

  it.each([
    ['i in a Turkish word', 'ibrahim', 'IBRAHIM'],
    ['dotted I, decomposed', 'I\u0307brahim', 'IBRAHIM'],
    ['small i with a dot above', 'i\u0307brahim', 'IBRAHIM'],
    ['A and a combining diaeresis', 'Ka\u0308the', 'KATHE'],
    ['marks without a precomposed letter', 'x\u0323y\u0325z\u0302', 'XYZ'],
    ['full stops', 'J.R.R. Tolkien', 'JRR TOLKIEN'],
    ['soft hyphen and zero-width space', 'Eriks\u00ADson\u200B', 'ERIKSSON'],
    ['a non-breaking hyphen', 'Smith\u2011Jones', 'JONES SMITH'],
    ['a minus sign', 'Smith\u2212Jones', 'JONES SMITH'],
    ['a typographic ligature', 'Griﬃth', 'GRIFFITH'],
    ['every apostrophe', "O'N`e´i’l‘lʼsʻ", 'ONEILLS'],
    ['UXX for Ü', 'MUXXLLER', 'MULLER'],
    ['Ü under another mark', 'Mǖller', 'MULLER'],
    ['a title that is the only name', 'Sir', 'SIR'],
    ['an abbreviated title that could also be a name', 'Nat. Rev. King', 'KING'],
    ['a name that resembles a title', 'Nat King', 'KING NAT'],
    ['a lone comma and tabs', ',\tAnna ,\n Maria', 'ANNA MARIA'],
    ['Arabic presentation forms', '\uFEFB', 'LA'],
    ['Persian zero-width non-joiner', 'علی\u200Cرضا', 'ELXYARXDZA'],
    ['stress marks on Cyrillic', 'Ива\u0301нов', 'IVANOV'],
  ])('normalises %s', (_, typed, words) => {
    expect(canonical(typed, '')).toBe(`v2|${words}|${BORN}`);
  });

  it('does not depend on the locale of the device', () => {
    expect('i'.toLocaleUpperCase('tr')).toBe('İ');
    expect(canonical('sinirli', '')).toBe(`v2|SINIRLI|${BORN}`);
  });
});

describe('when a script has no transliteration table', () => {
  it.each([
    ['Han', '山田'],
    ['Hangul', '김'],
    ['Hiragana', 'やまだ'],
    ['half-width Katakana', 'ﾔﾏﾀﾞ'],
    ['Greek', 'Παπαδόπουλος'],
    ['Hebrew', 'כהן'],
    ['Devanagari', 'शर्मा'],
    ['Thai', 'สมชาย'],
    ['Georgian', 'გელა'],
    ['Armenian', 'Պետրոսյան'],
    ['Tamil', 'குமார்'],
    ['Amharic', 'አበበ'],
    ['Kazakh letters of Cyrillic', 'Әлия'],
    ['Azerbaijani schwa', 'Əliyev'],
  ])('accepts %s in either field', (_, name) => {
    expect(canonical(name, 'Anna')).toBe(canonical('Anna', name));
    expect(canonical(name, 'Anna')).not.toBe(canonical('', 'Anna'));
  });

  it.each([
    ['runes', 'ᚠᚢ'],
    ['Latin and Cyrillic in one word', 'Иvan'],
    ['a name in both scripts of a passport', 'ИВАНОВ / IVANOV'],
    ['a name in both scripts without spaces', 'ИВАНОВ/IVANOV'],
    ['a name in Arabic and Latin on two lines', 'أحمد\nAHMED'],
  ])('throws SCRIPT_NOT_SUPPORTED for %s, with advice', (_, name) => {
    expect(() => canonical(name, 'Anna')).toThrow(withCode('SCRIPT_NOT_SUPPORTED'));
    expect(() => canonical(name, 'Anna')).toThrow(/the Latin line of the document/);
  });

  it('throws SCRIPT_NOT_SUPPORTED for a mark of such a script on a Latin letter', () => {
    expect(() => canonical('A\u0E31', '')).toThrow(withCode('SCRIPT_NOT_SUPPORTED'));
  });
});

describe('when a field holds a whole machine-readable line', () => {
  const LINE = 'P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<';

  it('reads both names from the line, in either field or in both', () => {
    const { canonical: visual, display } = normalize('Eriksson', 'Anna Maria');
    for (const [surname, given] of [
      [LINE, ''],
      ['', LINE],
      [LINE, LINE],
    ] as const) {
      expect(normalize(surname, given)).toMatchObject({ canonical: visual, display, warnings: [] });
    }
  });

  it.each([
    ['the other field holds a name as well', LINE, 'ANNA'],
    ['the other field holds a name as well, the other way round', 'ERIKSSON', LINE],
    ['there are fillers only', '<<<', ''],
    ['the fillers of a card are missing, so that the state may be part of the name', 'I<MARTA<<AYU', ''],
    ['the state is not known and the line not whole', 'P<QQQAHMADI<<ALI', ''],
  ])('throws MRZ_MALFORMED when %s', (_, surname, given) => {
    expect(() => canonical(surname, given)).toThrow(withCode('MRZ_MALFORMED'));
  });
});

describe('when the input is not a name', () => {
  it.each([
    ['an empty string', ''],
    ['white space', ' \t'],
    ['punctuation only', "-.'"],
    ['placeholders only', 'FNU LNU'],
    ['a name at birth only', '(née Jones)'],
    ['a soft sign only', 'ь'],
    ['digits', 'HENRY 8'],
    ['Arabic digits', 'أحمد ٣'],
    ['symbols', 'A+B'],
    ['an emoji', 'ANNA 🙂'],
    ['a control character', 'ANN\u0000A'],
    ['a lone surrogate', 'ANN\uD800A'],
    ['a private character', 'ANN\uE000A'],
    ['a field that is too long', 'A'.repeat(NAME_FIELD_MAXIMUM + 1)],
  ])('throws IDENTITY_MALFORMED for %s', (_, name) => {
    expect(() => canonical(name, '')).toThrow(withCode('IDENTITY_MALFORMED'));
  });

  it('throws IDENTITY_MALFORMED when transliteration makes the name too long', () => {
    const long = '\u0679'.repeat(NAME_FIELD_MAXIMUM);
    expect(() => canonical(long, long)).toThrow(withCode('IDENTITY_MALFORMED'));
  });

  it('throws IDENTITY_MALFORMED for a language without a table', () => {
    const cyrillicLanguage = 'kk' as CyrillicLanguage;
    expect(() => canonical('А', '', { cyrillicLanguage })).toThrow(withCode('IDENTITY_MALFORMED'));
  });

  it('does not include the name in the error message', () => {
    expect(() => canonical('Secretname 7', '')).toThrow(
      expect.objectContaining({ message: expect.not.stringMatching(/secret/i) }),
    );
  });

  it('throws IDENTITY_DATE_INVALID for a date that does not exist', () => {
    expect(() => canonical('A', 'B', { dateOfBirth: '1974-02-30' })).toThrow(withCode('IDENTITY_DATE_INVALID'));
  });
});

describe('when a name may differ from its MRZ spelling', () => {
  it.each([
    ['Ö', 'Gökhan', 'TWO_SPELLINGS'],
    ['ñ in NFD', 'Nun\u0303ez', 'TWO_SPELLINGS'],
    ['Ő', 'Erdős', 'TWO_SPELLINGS'],
    ['Cyrillic', 'Иванов', 'SCRIPT_TRANSLITERATED'],
    ['Arabic', 'محمد', 'SCRIPT_TRANSLITERATED'],
    ['a title', 'Dr. Mustermann', 'TITLE_LEFT_OUT'],
    ['a suffix', 'King IV', 'TITLE_LEFT_OUT'],
    ['a name at birth', 'Smith née Jones', 'OTHER_NAME_LEFT_OUT'],
    ['a name in brackets', 'Smith (Jones)', 'OTHER_NAME_LEFT_OUT'],
    ['a placeholder', 'AHMADI XXX', 'PLACEHOLDER_LEFT_OUT'],
    ['an MRZ line filled to its last position', 'PPUTOPAPANDROPOULOUS<<JONATHON<WARREN<TREVOR', 'MRZ_TRUNCATED'],
    ['a name too long for a 30-character MRZ line', 'ABCDEFGHIJ KLMNOPQRST UVWXYZABC', 'MRZ_TRUNCATES'],
  ])('warns of %s', (_, surname, warning) => {
    expect(normalize(surname, '').warnings).toEqual([warning]);
  });

  it('gives no warning for a plain name', () => {
    expect(normalize('Ștefănescu-Dvořák', 'Łucja').warnings).toEqual([]);
  });
});
