import { describe, expect, it } from '@jest/globals';
import { findMailAddress, withOwnerContact, type OwnerContactChange } from './owner-contact.js';
import { EMPTY_PLAN } from './plan.js';

describe('an email address in free text', () => {
  it('may be international', () => {
    expect(findMailAddress('044 555 01 01, jörg@bücher.example.')).toBe('jörg@xn--bcher-kva.example');
  });

  it.each([
    'anna@example.org',
    ' +41 44 555 01 01,anna@example.org ',
    'Anna <anna@example.org>',
    'mailto:anna@example.org',
    "Write to 'anna@example.org'.",
    'anna@example.org / work@example.com',
  ])('is found in %j', (text) => expect(findMailAddress(text)).toBe('anna@example.org'));

  it.each([
    '',
    '+41 44 555 01 01',
    'anna@example',
    '@anna@example.social',
    '邮箱anna@example.org',
    'mail=anna@example.org',
    'anna @example.org',
  ])('is not guessed from %j', (text) => expect(findMailAddress(text)).toBeNull());
});

describe("a change to the owner's contact details", () => {
  const [OLD, NEW] = ['old@example.org', 'new@example.org'];

  it.each<[string, string, string | null, OwnerContactChange, string | null]>([
    ['takes an address from the contact text', '', null, { contact: NEW }, NEW],
    ['follows the contact text that the address came from', OLD, OLD, { contact: NEW }, NEW],
    ['keeps a separate address', '+41 44', OLD, { contact: NEW }, OLD],
    ['keeps the address when a telephone number replaces it', OLD, null, { contact: '+41 44' }, OLD],
    ['leaves an address in the contact text when only the language is given', OLD, null, { language: 'es' }, null],
    ['prefers an address that is given', '', OLD, { contact: OLD, mail: ` ${NEW} ` }, NEW],
    ['removes the address on request', '', OLD, { mail: null }, null],
  ])('%s', (_title, contact, mail, change, expected) => {
    const plan = { ...EMPTY_PLAN, facts: 'born in Uster', owner: { contact, mail, language: 'es' } };
    expect(withOwnerContact(plan, change)).toEqual({
      ...plan,
      owner: { contact: change.contact ?? contact, mail: expected, language: 'es' },
    });
  });
});
