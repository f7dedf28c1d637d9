/** Reads an entry under “Phone or email”, which may hold both. */
import { findMailAddress, parseMailAddress, toAsciiDigits } from '@wardkeep/protocol/internal';
import type * as PhoneNumbers from '@wardkeep/protocol/internal/phone-number';
import type { Reach } from './person.js';

/** The most that a plan's contact text holds. */
const CONTACT_LENGTH = 200;
const SEPARATOR = /[,;/،，]/;

export type ReachFault = 'mail' | 'number' | 'country' | 'loading';

interface ReachContext {
  /** A stored contact text or a slip's number. It is taken as it stands, because it may be free text. */
  readonly kept: string;
  /** Texts whose numbers may say which country she is in, the most telling group first. */
  readonly nearby: readonly (readonly string[])[];
  /** Undefined until it has loaded. */
  readonly numbers: typeof PhoneNumbers | undefined;
}

export const hasDigit = (text: string): boolean => /\d/.test(toAsciiDigits(text));

export const reachText = ({ contact, mail }: Reach): string =>
  [contact, contact.includes(mail) ? '' : mail].filter((part) => part !== '').join(', ');

export function readReach(text: string, { kept, nearby, numbers }: ReachContext): Reach | ReachFault {
  const keeps = kept !== '' && text.startsWith(kept) && /^\s*($|[,;/])/.test(text.slice(kept.length));
  const words = (keeps ? text.slice(kept.length) : text).split(SEPARATOR).map((part) => part.split(/\s+/));
  const isAddress = (word: string): boolean => /[@＠]/.test(word);
  const [mail = (keeps ? findMailAddress(kept) : null) ?? '', ...more] = words
    .flat()
    .filter(isAddress)
    .map(parseMailAddress);
  if (mail === null || more.length > 0) return 'mail';
  const typed = words
    .map((part) =>
      part
        .filter((word) => !isAddress(word))
        .join(' ')
        .trim(),
    )
    .filter(Boolean);
  if (typed.length === 0) return { contact: keeps ? kept : '', mail };
  if (typed.some((part) => !hasDigit(part))) return 'mail';
  if (numbers === undefined) return 'loading';
  const country = numbers.findPhoneCountry(...nearby);
  const read = typed.map((part) => numbers.parsePhoneNumber(part, country));
  const wrong = typed.find((_, at) => read[at] === null);
  if (wrong !== undefined) return country === null && !wrong.includes('+') ? 'country' : 'number';
  const contact = [...new Set([...(keeps ? [kept] : []), ...read])].join(', ');
  return contact.length > CONTACT_LENGTH ? 'number' : { contact, mail };
}
