import { describe, expect, it } from '@jest/globals';
import {
  findNumbersToDial,
  findPhoneCountry,
  findPhoneNumbers,
  formatPhoneNumber,
  isSameNumber,
  parsePhoneNumber,
} from './phone-number.js';

const NUMBER = '+254712345678';

describe('phone numbers', () => {
  it.each([
    '+254 712 345 678',
    '0712 345678',
    '712345678',
    '254712345678',
    '+254 (0) 712-345-678',
    '\u202A+254 712 345678\u202C',
    '०७१२३४५६७८',
  ])('reads %s in Kenya', (typed) => {
    expect(parsePhoneNumber(typed, 'KE')).toBe(NUMBER);
  });

  it.each(['', '0712', '0712 345678 or 0722 000111', 'grace@example.org', '2.54712E+11'])('refuses “%s”', (typed) => {
    expect(parsePhoneNumber(typed, 'KE')).toBeNull();
  });

  it('guesses no country', () => {
    expect(parsePhoneNumber('0712 345678')).toBeNull();
    expect(parsePhoneNumber('0712 345678', 'XX')).toBeNull();
  });

  it('finds each number in a contact text once', () => {
    const text = 'evenings +254 712 345678 (0712345678), sister 0722 000111, grace@example.org';
    expect(findPhoneNumbers(text, 'KE')).toEqual([NUMBER, '+254722000111']);
    expect(findPhoneNumbers(text)).toEqual([NUMBER]);
  });

  it.each([
    ['+254 712 345678, grace@example.org', [NUMBER]],
    ['evenings: 0712 345-678 or (0722) 000111', ['0712345678', '0722000111']],
    ['grace19740812@example.org, house 12', []],
  ])('finds what to dial in “%s”', (text, numbers) => {
    expect(findNumbersToDial(text)).toEqual(numbers);
  });

  it('takes no country from numbers in several, unless an earlier group names one', () => {
    const mixed = ['+254 712 345678', '+255 712 345678'];
    expect([findPhoneCountry(mixed), findPhoneCountry([mixed.join(', ')])]).toEqual([null, null]);
    expect(findPhoneCountry(['0712 345678'], ['+256 712 345678'], mixed)).toBe('UG');
  });

  it('takes a country from the numbers that name one', () => {
    expect(findPhoneCountry(['ada@example.org', '044 555 01 01', 'call +254 712 345678'])).toBe('KE');
    expect(findPhoneCountry(['ada@example.org'])).toBeNull();
  });

  it('compares whole numbers, with or without the country code', () => {
    expect(['0712 345678', '+254712345678'].map((stated) => isSameNumber(stated, NUMBER))).toEqual([true, true]);
    for (const stated of ['345678', '0712 345679', '+255712345678', ''])
      expect(isSameNumber(stated, NUMBER)).toBe(false);
  });

  it('groups the digits for reading', () => {
    expect(formatPhoneNumber(NUMBER)).toBe('+254 712 345678');
  });
});
