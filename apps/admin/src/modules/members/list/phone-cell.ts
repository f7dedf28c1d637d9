/** Reads a phone number after a spreadsheet has treated it as a quantity. */
import { toAsciiDigits } from '@wardkeep/protocol/internal';
import { findPhoneNumbers, parsePhoneNumber } from '@wardkeep/protocol/internal/phone-number';

export type PhoneFault = 'phone-rounded' | 'phone-several' | 'phone-invalid';

const NONE = /^(?:[\p{Pd}0]*|n\/?a|nil|none|null|no(?: phone| tiene)?|ninguno|sin tel[eé]fono)$/iu;
const SCIENTIFIC = /^(\d)(?:[.,](\d+))?e\+?(\d+)$/i;
const LONGEST = 60;
/** With fewer digits, a mistyped local number too often passes for a foreign one that lost its plus. */
const FOREIGN_DIGITS = /^[1-9]\d{10,}$/;

/** Undoes `712345678.0`, `712,345,678` and `7.12345678E+08`, none of which has lost a digit. */
function withoutNumberFormat(cell: string): string {
  const text = toAsciiDigits(cell);
  const [, first, rest = '', exponent] = SCIENTIFIC.exec(text) ?? [];
  if (first !== undefined) return rest.length === Number(exponent) ? first + rest : text;
  const whole = /^(\d{7,}|\d{1,3}(?:,\d{3})+)[.,]00?$/.exec(text)?.[1] ?? text;
  return /^\d{1,3}(?:,\d{3})+$/.test(whole) ? whole.replaceAll(',', '') : whole;
}

/** Whether a cell has the shape of a phone number, valid or not. Amounts and most members' numbers are shorter. */
export function isPhoneCell(cell: string): boolean {
  const text = cell.length > LONGEST ? '' : withoutNumberFormat(cell);
  return SCIENTIFIC.test(text) || (/^[+(\d][\d\s()+./\p{Pd}]+$/u.test(text) && text.replace(/\D/g, '').length >= 7);
}

/** Whether a cell can be read only with a country. */
export const needsCountry = (cell: string): boolean =>
  isPhoneCell(cell) && !SCIENTIFIC.test(withoutNumberFormat(cell)) && !/^\(?\+/.test(cell);

/** @returns the number as `+254712345678`, or null for a member without one */
export function readPhoneCell(
  cell: string,
  country: string | null,
): { readonly phone: string | null } | { readonly fault: PhoneFault } {
  if (NONE.test(cell)) return { phone: null };
  if (cell.length > LONGEST) return { fault: 'phone-invalid' };
  const text = withoutNumberFormat(cell).replace(/^\(\+/, '+(');
  if (SCIENTIFIC.test(text)) return { fault: 'phone-rounded' };
  const digits = text.replace(/[\s().-]/g, '').replace(/^00/, '');
  const phone =
    parsePhoneNumber(text, country) ?? (FOREIGN_DIGITS.test(digits) ? parsePhoneNumber(`+${digits}`) : null);
  if (phone !== null) return { phone };
  return { fault: findPhoneNumbers(text, country).length > 1 ? 'phone-several' : 'phone-invalid' };
}
