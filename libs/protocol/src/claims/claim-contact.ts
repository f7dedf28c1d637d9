/**
 * The email address and language in a claim's contact text. The language is a tag at the end of the text, such as `[es]`,
 * because a claim's parcel is signed and has no field for it.
 */
import { findMailAddress } from '../backups/owner-contact.js';

/** The limit on `contact` in a claim parcel. */
const MAX_LENGTH = 200;
const LANGUAGE_TAG = / \[([a-z]{2})\]$/;

/** The parts of a claimant's contact text. */
export interface ClaimContact {
  /** The text as the claimant typed it. */
  readonly text: string;
  /** The address that gets the claim's progress; null if the text has none. */
  readonly mail: string | null;
  /** ISO 639-1. */
  readonly language: string;
}

/** Splits the contact text of a claim. Without a tag, the language is English. */
export function parseClaimContact(contact: string): ClaimContact {
  const text = contact.replace(LANGUAGE_TAG, '');
  return { text, mail: findMailAddress(text), language: LANGUAGE_TAG.exec(contact)?.[1] ?? 'en' };
}

/**
 * Adds the language of progress mail to a contact text. The tag is left out if it would change nothing or does not fit.
 *
 * @param language - ISO 639-1
 */
export function encodeClaimContact(contact: string, language: string): string {
  const { text, mail } = parseClaimContact(contact.trim());
  const tagged = `${text} [${language}]`;
  return mail !== null && language !== 'en' && LANGUAGE_TAG.test(tagged) && tagged.length <= MAX_LENGTH ? tagged : text;
}
