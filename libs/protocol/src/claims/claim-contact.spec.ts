import { describe, expect, it } from '@jest/globals';
import { encodeClaimContact, parseClaimContact } from './claim-contact.js';

describe('the contact text of a claim', () => {
  it('carries an address and a language in this frozen form', () => {
    const contact = '+34 600 000 000, ana@example.org [es]';
    expect(encodeClaimContact('+34 600 000 000, ana@example.org ', 'es')).toBe(contact);
    expect(parseClaimContact(contact)).toEqual({
      text: '+34 600 000 000, ana@example.org',
      mail: 'ana@example.org',
      language: 'es',
    });
  });

  it('is English without a tag, and has no address unless one was typed', () => {
    expect(parseClaimContact('call me')).toEqual({ text: 'call me', mail: null, language: 'en' });
  });

  it.each([
    ['English', 'ana@example.org', 'en'],
    ['a text without an address', '+34 600 000 000', 'es'],
    ['a malformed language', 'ana@example.org', 'es-MX'],
    ['a text that leaves no space', `${'x'.repeat(182)} ana@example.org`, 'es'],
  ])('gets no tag for %s', (_, text, language) => {
    expect(encodeClaimContact(text, language)).toBe(text);
  });

  it('replaces an earlier tag', () => {
    expect(encodeClaimContact('ana@example.org [de]', 'es')).toBe('ana@example.org [es]');
  });
});
