import { describe, expect, it } from '@jest/globals';
import { parseDateOfBirth } from './date-of-birth.js';
import { plainIdentity } from './typed-identity.js';

const NOW = Date.UTC(2026, 0, 15, 12);
const invalid = expect.objectContaining({ code: 'IDENTITY_DATE_INVALID' });

describe('parseDateOfBirth', () => {
  it.each([
    '1850-01-01',
    '1974-08-12',
    '2000-02-29',
    '2024-02-29',
    '2026-01-15',
    '1974-08-XX',
    '1974-XX-XX',
    '1974-XX-31',
    '1850-XX-XX',
    '2026-XX-XX',
  ])('accepts %s', (text) => {
    expect(parseDateOfBirth(text, NOW)).toBe(text);
  });

  it('normalises an unknown day or month to upper-case XX', () => {
    expect(parseDateOfBirth('1974-xx-Xx', NOW)).toBe('1974-XX-XX');
  });

  it.each(['2026-01-17', '2026-02-XX', '2027-XX-XX', '2090-01-01'])('throws IDENTITY_DATE_FUTURE for %s', (text) => {
    expect(() => parseDateOfBirth(text, NOW)).toThrow(expect.objectContaining({ code: 'IDENTITY_DATE_FUTURE' }));
  });

  it("accepts tomorrow's date only once it has begun in some time zone", () => {
    expect(parseDateOfBirth('2026-01-16', NOW)).toBe('2026-01-16');
    expect(() => parseDateOfBirth('2026-01-16', Date.UTC(2026, 0, 15, 9, 59))).toThrow(
      expect.objectContaining({ code: 'IDENTITY_DATE_FUTURE' }),
    );
  });

  it.each([
    ['a date before 1850', '1849-12-31'],
    ['29 February in a non-leap year', '1900-02-29'],
    ['30 February', '2000-02-30'],
    ['31 April', '1999-04-31'],
    ['month 13', '1999-13-01'],
    ['month 0', '1999-00-10'],
    ['day 0', '1999-01-00'],
    ['day 32', '1999-01-32'],
    ['an unknown year', 'XXXX-08-12'],
    ['a partly unknown day', '1974-08-1X'],
    ['day 32 of an unknown month', '1974-XX-32'],
    ['an unknown day before 1850', '1849-XX-XX'],
    ['six digits', '740812'],
    ['day-month-year order', '12-08-1974'],
    ['slashes', '1974/08/12'],
    ['a trailing time', '1974-08-12T00:00:00Z'],
    ['a trailing newline', '1974-08-12\n'],
    ['an empty string', ''],
  ])('throws IDENTITY_DATE_INVALID for %s', (_, text) => {
    expect(() => parseDateOfBirth(text, NOW)).toThrow(invalid);
  });

  it.each(['١٩٧٤-٠٨-XX', '\u200f۱۹۷۴-۰۸-xx', '१९७४–०८–XX', '１９７４－０８－XX'])('reads %s in ASCII', (text) => {
    expect(parseDateOfBirth(text, NOW)).toBe('1974-08-XX');
  });

  it.each([
    ['Nepali', '2031-04-28'],
    ['Nepali', '2031-04-32'],
    ['Thai', '๒๕๑๗-๐๘-๑๒'],
    ['Persian', '۱۳۵۳-۰۵-۲۱'],
    ['Ethiopian', '1966-13-02'],
    ['Taiwanese', '63-08-12'],
  ])('asks for the Gregorian calendar instead of the %s date %s', (_, text) => {
    expect(() => parseDateOfBirth(text, NOW)).toThrow('Gregorian calendar');
  });

  it('sends a date to guardians in ASCII, which earlier releases read', () => {
    expect(plainIdentity({ surname: 'Rai', givenNames: '', dateOfBirth: '१९७४-०८-१२' }).dateOfBirth).toBe('1974-08-12');
  });

  it('accepts a future date when no current time is given', () => {
    expect(parseDateOfBirth('2090-01-01', null)).toBe('2090-01-01');
  });
});
