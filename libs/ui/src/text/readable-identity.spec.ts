import { beforeEach, expect, it } from '@jest/globals';
import i18next from 'i18next';
import { readFileSync } from 'node:fs';
import { readableBirthDate, readableDisplay, readableIdentity } from './readable-identity.js';

const messagesIn = (language: string) => ({
  ui: JSON.parse(readFileSync(new URL(`../messages/${language}.json`, import.meta.url), 'utf8')) as object,
});
const AMINA = { givenNames: 'Amina', surname: 'Okello', dateOfBirth: '1988-03-14' };

beforeEach(async () => {
  const resources = { en: messagesIn('en'), es: messagesIn('es') };
  await i18next.init({ lng: 'en', resources, interpolation: { escapeValue: false } });
});

it.each([
  ['Amina', 'Okello', 'Amina Okello'],
  ['José', 'de la Peña', 'José de la Peña'],
  ['', 'Sukarno', 'Sukarno'],
  ['Amina\u202e', 'Okello', 'Amina Okello'],
  ['مریم', 'رحیمی', '\u2068مریم رحیمی\u2069'],
  ['', 'OKELLO<<AMINA', 'Amina Okello'],
])('shows %s %s as people write it', (givenNames, surname, shown) => {
  const named = { identity: { ...AMINA, givenNames, surname }, display: 'OKELLO, AMINA, 1988-03-14' };
  expect(readableIdentity(named)).toBe(`${shown}, born March 14, 1988`);
});

it("follows the page's language", async () => {
  await i18next.changeLanguage('es');
  expect(readableIdentity({ identity: AMINA })).toBe('Amina Okello, nacimiento: 14 de marzo de 1988');
});

it.each([
  ['1984-08-XX', 'August 1984'],
  ['1984-xx-xx', '1984'],
  ['1984-XX-12', '1984-XX-12'],
  ['1984-13-01', '1984-13-01'],
])('shows all that is known of %s, and no more', (date, shown) => {
  expect(readableBirthDate(date)).toBe(shown);
});

it.each([
  ['MUELLER / MULLER, ERIKA MARIA, 1974-08-12', 'Erika Maria Mueller / Muller, born August 12, 1974'],
  ['SUKARNO, 1901-XX-XX', 'Sukarno, born 1901'],
])('rewrites the normalised form %s', (display, shown) => {
  expect(readableDisplay(display)).toBe(shown);
});
