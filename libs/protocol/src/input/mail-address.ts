/** Email addresses, including international ones (RFC 6531). */
import * as z from 'zod';

const MAX_LENGTH = 254;
/** A dot-atom of RFC 5322, with the letters, marks and digits of any script. */
const LOCAL_PART = /^[\p{L}\p{M}\p{N}!#$%&'*+/=?^_`{|}~-]+(?:\.[\p{L}\p{M}\p{N}!#$%&'*+/=?^_`{|}~-]+)*$/u;
const DOMAIN = /^(?:[a-z\d][a-z\d-]*\.)+(?:[a-z]{2,}|xn--[a-z\d-]+)$/i;

/**
 * Parses an email address as typed or pasted: white space, invisible characters, `mailto:` and angle brackets around it
 * are dropped. An international domain becomes its ASCII form (IDNA), which every mail server accepts. A local part
 * outside ASCII stays, and needs a server with SMTPUTF8.
 *
 * @returns the address to store and send to; null if the text is not one address
 */
export function parseMailAddress(text: string): string | null {
  if (text.length > 2 * MAX_LENGTH) return null;
  const bare = text
    .replace(/[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g, '')
    .trim()
    .replace(/^<(.*)>$/, '$1')
    .replace(/^mailto:/i, '');
  const [local = '', typedDomain = '', ...more] = bare.normalize('NFC').split(/[@\uff20]/);
  const domain = toAsciiDomain(typedDomain);
  const address = `${local}@${domain}`;
  const isValid = more.length === 0 && LOCAL_PART.test(local) && DOMAIN.test(domain) && address.length <= MAX_LENGTH;
  return isValid ? address : null;
}

function toAsciiDomain(domain: string): string {
  // The URL parser would also take a port, a path or percent escapes.
  if (/^\p{ASCII}*$/u.test(domain) || /[\s/\\:?#%]/.test(domain)) return domain;
  try {
    return new URL(`https://${domain}`).hostname;
  } catch {
    return domain;
  }
}

/** Whether {@link parseMailAddress} accepts this text. */
export function isMailAddress(text: string): boolean {
  return parseMailAddress(text) !== null;
}

/** Schema of an email address. Its output is that of {@link parseMailAddress}. */
export const mailAddressField = z
  .string('must be an email address')
  .overwrite((text) => parseMailAddress(text) ?? text)
  .max(MAX_LENGTH, `must be at most ${MAX_LENGTH} characters`)
  .refine(isMailAddress, 'must be an email address');
