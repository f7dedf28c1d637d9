import { describe, expect, it } from '@jest/globals';
import * as numbers from '@wardkeep/protocol/internal/phone-number';
import { reachText, readReach } from './read-reach.js';

const [NUMBER, MAIL] = ['+254712345678', 'grace@example.org'];
const KENYA = ['ada@example.org', '+254 722 000111'];
const read = (text: string, guardians = KENYA, kept = '') =>
  readReach(text, { kept, nearby: [[kept], guardians], numbers });

describe('an entry under “Phone or email”', () => {
  it.each([
    ['', '', ''],
    ['0712 345678', NUMBER, ''],
    [` ${MAIL} `, '', MAIL],
    [`0712 345 678 ${MAIL}`, NUMBER, MAIL],
    [`${MAIL}; +254712345678, 0712345678`, NUMBER, MAIL],
    ['0712 345678 / +41 44 555 01 01', `${NUMBER}, +41445550101`, ''],
  ])('reads “%s”', (text, contact, mail) => expect(read(text)).toEqual({ contact, mail }));

  it.each([
    ['0712 34', 'number'],
    ['grace@example', 'mail'],
    ['grace.example.org', 'mail'],
    [`${MAIL}, ada@example.org`, 'mail'],
  ])('refuses “%s”', (text, fault) => expect(read(text)).toBe(fault));

  it.each([[[]], [['044 555 01 01']], [[...KENYA, '+255 712 345678']]])('guesses no country from %j', (guardians) => {
    expect(read('0712 345678', guardians)).toBe('country');
    expect(read('+254 712 345678', guardians)).toEqual({ contact: NUMBER, mail: '' });
  });

  it('takes the country of her slip before that of her guardians', () => {
    expect(read('0712 345678', KENYA, '+255754000111')).toEqual({ contact: '+255712345678', mail: '' });
  });

  it.each([
    { contact: 'evenings, 044 555 01 01', mail: MAIL },
    { contact: `044 555 01 01 or ${MAIL}`, mail: MAIL },
    { contact: NUMBER, mail: '' },
  ])('keeps the stored %j, without the numbering plans', (reach) => {
    expect(readReach(reachText(reach), { kept: reach.contact, nearby: [], numbers: undefined })).toEqual(reach);
  });

  it('checks a stored number again once she has changed it', () => {
    expect(read(`${NUMBER}9`, KENYA, NUMBER)).toBe('number');
    expect(readReach('0712 345678', { kept: NUMBER, nearby: [], numbers: undefined })).toBe('loading');
  });
});
