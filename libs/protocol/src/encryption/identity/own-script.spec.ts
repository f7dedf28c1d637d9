import { describe, expect, it } from '@jest/globals';
import { parseCanonicalIdentity } from './canonical-identity.js';
import { normalizeIdentity } from './normalize-identity.js';
import { OWN_LETTERS } from './own-script-tables.js';

const read = (givenNames: string, surname = '') =>
  normalizeIdentity({ surname, givenNames, dateOfBirth: '1979-03-04' }, Date.UTC(2026, 0));

describe('a name in its own script', () => {
  // Lookup ids depend on the second column: never change it.
  it.each([
    ['ፀሐይ ገ/ሥላሴ', 'ስላሴ ገ ጸሀይ', 'ጸሃይ፡ገ. ስላሴ'],
    ['राम बहादुर पौडेल', 'पौडेल बहादुर राम', 'रामबहादुर प\u093E\u0948डेल'],
    ['মোঃ শরৎ', 'মো শরত্', 'মো.শরত্\u200D'],
    ['ကိုဝင်းအောင်', 'ကို ဝင်း အောင်', 'က\u102F\u102D \u1040င်း အောင်'],
    ['သန္တာ', 'သန္တာ', 'သန္\u200Bတာ'],
    ['น้ำ แก้ว', 'น\u0E4D\u0E49า แก้ว', '\u0E40\u0E40ก้ว น\u0E4D\u0E49า'],
    ['김민수', '김 민 수', '민수 김'],
    ['山\uFA11 ﾀﾞｲ', 'ダイ 山 崎', '山崎ダイ'],
    ['Νίκος', 'ΝΙΚΟΣ', 'ΝΙΚΟΣ'],
    ['כֹּהֵן', 'כהן', 'כהן'],
    ['გელა', 'გელა', 'ᲒᲔᲚᲐ'],
    ['Արևիկ', 'ԱՐԵՎԻԿ', 'ԱՐԵՎԻԿ'],
    ['രാമൻ', 'രാമന്', 'രാമന്\u200D'],
    ['བཀྲ་ཤིས་', 'བཀྲ ཤིས', 'བཀྲ ཤིས'],
    ['Әлия Иванова', 'IVANOVA ӘЛИЯ', 'ИВАНОВА ӘЛИЯ'],
    ['شێرکۆ', 'شێرکۆ', 'شێر\u0643ۆ'],
    ['Ɗanjuma', 'DANJUMA', 'Danjuma'],
    ['\u{1E922}\u{1E924}', '\u{1E900}\u{1E902}', '\u{1E900}\u{1E924}'],
  ])('%s has the words %s, also when typed as %s', (typed, words, retyped) => {
    const { canonical, warnings } = read(typed);
    expect(parseCanonicalIdentity(canonical)).toBe(`v2|${words}|1979-03-04`);
    expect(warnings).toEqual(['OWN_SCRIPT']);
    for (const form of [retyped, typed.normalize('NFD')]) expect(read('', form).canonical).toBe(canonical);
  });

  it.each([
    ['राम', 'रमा'],
    ['กมล', 'มกล'],
    ['แก้ว', 'แกว'],
    ['አበበ', 'አበባ'],
  ])('%s differs from %s', (one, other) => {
    expect(read(one).canonical).not.toBe(read(other).canonical);
  });

  it('is shown unfolded', () => {
    expect(read('ፀሐይ', 'ኃይሌ').display).toBe('ኃይሌ, ፀሐይ, 1979-03-04');
  });

  it.each([
    ['two scripts in a field', 'सीता Sita', 'SCRIPT_NOT_SUPPORTED'],
    ['two scripts in a word', 'सीতা', 'SCRIPT_NOT_SUPPORTED'],
    ['the Zawgyi encoding', '\u1031\u1021\u102C\u1004\u1039', 'SCRIPT_NOT_SUPPORTED'],
    ['a letter of Unicode 12', '\u0E86', 'SCRIPT_NOT_SUPPORTED'],
    ['a digit', 'सीता २', 'IDENTITY_MALFORMED'],
    ['more than 900 bytes', 'ก'.repeat(150), 'IDENTITY_MALFORMED'],
  ])('is refused with %s', (_, name, code) => {
    expect(() => read(name, name)).toThrow(expect.objectContaining({ code }));
  });

  it('has no letter that sorts differently in UTF-16 and UTF-8', () => {
    expect(Object.values(OWN_LETTERS).join(' ')).not.toMatch(/\b[EF]\w{3}\b/);
  });
});
