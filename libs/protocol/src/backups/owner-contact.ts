/** The address to which guardians send an owner's warnings. */
import { plainText } from '../encryption/identity/typed-identity.js';
import { parseMailAddress } from '../input/mail-address.js';
import type { Plan } from './plan.js';

/** A label may be stuck to the address, as in `mail=anna@…` or in a script that is written without spaces. */
const AMBIGUOUS =
  /[!#$%&*=?^`{}~]|[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}][a-z\d]|[a-z][\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/iu;

/** @returns the first email address in free text such as `+41 44 555 01 01, anna@example.org`; null if there is none */
export function findMailAddress(text: string): string | null {
  const words = text.split(/[\s,;:<>()[\]"“”«»/|]+/).map((word) => word.replaceAll(/^'+|['.!?]+$/g, ''));
  return (
    words.map((word) => (AMBIGUOUS.test(word) ? null : parseMailAddress(word))).find((address) => address !== null) ??
    null
  );
}

/** The owner's warning address, or else one in the contact text, where some stored plans have it; null if none. */
export function findOwnerMail({ owner }: Pick<Plan, 'owner'>): string | null {
  return owner.mail ?? findMailAddress(owner.contact);
}

/** A change to an owner's contact details. Omitted fields are unchanged. */
export interface OwnerContactChange {
  /** Free text for guardians to read, such as a telephone number. */
  readonly contact?: string | undefined;
  /** The warning address. With null, warnings go to an address in `contact`, if it has one. */
  readonly mail?: string | null | undefined;
  /** The language of warnings, ISO 639-1. */
  readonly language?: string | undefined;
}

/** Applies a change. An address in a new contact text becomes the warning address, unless the owner has set a separate one. */
export function withOwnerContact(plan: Plan, change: OwnerContactChange): Plan {
  const { owner } = plan;
  const { language = owner.language } = change;
  const contact = change.contact === undefined ? owner.contact : plainText(change.contact);
  const isSeparate = owner.mail !== null && owner.mail !== findMailAddress(owner.contact);
  // An address that is only in the contact text may be a relative's, so a change of language must not make it the owner's.
  const implied =
    isSeparate || change.contact === undefined ? owner.mail : (findMailAddress(contact) ?? findOwnerMail(plan));
  const mail = change.mail === undefined ? implied : change.mail && (parseMailAddress(change.mail) ?? change.mail);
  return { ...plan, owner: { contact, mail, language } };
}
