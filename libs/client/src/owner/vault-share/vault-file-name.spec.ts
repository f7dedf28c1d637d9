import { describe, expect, it } from '@jest/globals';
import { keptFileName, mayShareVault } from './vault-file-name.js';

describe('mayShareVault', () => {
  const name = 'Épargne-6e65-part2of2.vult';

  it.each([
    name.normalize('NFD'),
    name.toUpperCase(),
    'Épargne-6e65-share1of2.vult',
    'Épargne-6e65-part2of2 2.vult',
    'Épargne-6e65-part2of2(1).vult',
    'Épargne-6e65-part2of2 – Kopie.vult',
    'Épargne-sdk-1234-share1of2.vult',
  ])('relates %s to its vault, and to no other', (file) => {
    expect(mayShareVault(name, file)).toBe(true);
    expect(mayShareVault('Voyage-6e65-part2of2.vult', file)).toBe(false);
  });

  it.each([
    ['Main-browser-1355-share1of2.vult', 'Main-Server-48213-share2of2.vult', true],
    ['Main-sdk-1234-share1of3.vult', 'Main-sdk-5678-share3of3.vult', true],
    ['My-vault-Annas-MacBook-Pro-A1B-part1of2.vult', 'My-vault-iPhone-5C9-part2of2.vult', true],
    ['Main-laptop-share1of2.vult', 'Main-phone-share2of2.vult', true],
    ['phone.vult', name, true],
    ['Main-ab12-share1of2.vult', 'Main-cd34-share2of2.vult', false],
    ['Main-sdk-1234-share1of2.vult', 'Other-sdk-1234-share2of2.vult', false],
    ['Main-sdk-1234-share1of2.vult', 'Main-sdk-5678-share2of3.vult', false],
    ['Family-savings-ab12-share1of2.vult', 'Family-travel-cd34-share1of2.vult', false],
  ])('for %s and %s is %s', (a, b, expected) => {
    expect([mayShareVault(a, b), mayShareVault(b, a)]).toEqual([expected, expected]);
  });
});

describe('keptFileName', () => {
  it('adds a missing extension, and keeps the number of the share in a long name', () => {
    expect(keptFileName('phone')).toBe('phone.vult');
    expect(keptFileName(`${'x'.repeat(90)}-sdk-1-share1of2.vult`)).toBe(`${'x'.repeat(65)}-share1of2.vult`);
  });
});
