/** Reads phone numbers as people type them. It has its own entry point, because the world's numbering plans are large. */
import {
  findPhoneNumbersInText,
  getCountries,
  isSupportedCountry,
  parsePhoneNumberFromString,
  type PhoneNumber,
} from 'libphonenumber-js/min';
import { toAsciiDigits } from './digits.js';

/** The countries whose numbers can be read, as ISO 3166-1 alpha-2. */
export const PHONE_COUNTRIES: readonly string[] = /* @__PURE__ */ getCountries();

/** Phones put direction marks around a copied number. */
const plain = (text: string): string => toAsciiDigits(text).replace(/\p{Cf}/gu, '');

const defaultsOf = (country: string | null) =>
  country !== null && isSupportedCountry(country) ? { defaultCountry: country } : {};

function parse(text: string, country: string | null): PhoneNumber | null {
  const number = parsePhoneNumberFromString(plain(text).trim(), { ...defaultsOf(country), extract: false });
  return number?.isValid() === true ? number : null;
}

/**
 * @param country - ISO 3166-1 alpha-2, for a number without its country code
 * @returns the number as `+254712345678`; null unless the whole text is one valid number
 */
export function parsePhoneNumber(text: string, country: string | null = null): string | null {
  return parse(text, country)?.number ?? null;
}

/** The numbers in free text such as `+41 44 555 01 01, anna@example.org`, each once, as {@link parsePhoneNumber} gives them. */
export function findPhoneNumbers(text: string, country: string | null = null): string[] {
  return [...new Set(findPhoneNumbersInText(plain(text), defaultsOf(country)).map(({ number }) => number.number))];
}

/**
 * The numbers at which to reach the writer of a contact text. If none has a country code, they are given as their digits,
 * which a phone in her own country can dial.
 */
export function findNumbersToDial(text: string): string[] {
  const whole = findPhoneNumbers(text);
  if (whole.length > 0) return whole;
  const words = plain(text)
    .split(/\s+/)
    .filter((word) => !word.includes('@'));
  const runs = words.join(' ').match(/\+?\d[\d ().-]{5,22}\d/g) ?? [];
  return [...new Set(runs.map((run) => run.replace(/[^+\d]/g, '')))].filter(({ length }) => length >= 7);
}

const countriesIn = (texts: readonly string[]): Set<string> =>
  new Set(texts.flatMap((text) => findPhoneNumbersInText(plain(text))).flatMap(({ number }) => number.country ?? []));

/**
 * The country in which to read a number that lacks its country code. The same digits are often valid in a neighbouring
 * country, so numbers in several countries suggest none.
 *
 * @param groups - texts such as the guardians' contact details; the first group with a country code decides
 */
export function findPhoneCountry(...groups: readonly (readonly string[])[]): string | null {
  const [country = null, ...others] = groups.map(countriesIn).find(({ size }) => size > 0) ?? [];
  return others.length === 0 ? country : null;
}

/** Whether someone has stated a known number, with its country code or as it is dialled in its own country. */
export function isSameNumber(stated: string, known: string): boolean {
  const number = parse(known, null);
  return number !== null && parsePhoneNumber(stated, number.country ?? null) === number.number;
}

/** Groups a number's digits for reading, as in `+254 712 345678`. Any other text is returned unchanged. */
export function formatPhoneNumber(number: string): string {
  return parse(number, null)?.formatInternational() ?? number;
}
