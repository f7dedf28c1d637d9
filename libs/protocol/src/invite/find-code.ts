/** Extracts a code from pasted text, and diagnoses text that contains no invite. */
import { ProtocolError } from '../errors.js';
import { toAsciiDigits } from '../input/digits.js';
import { countWords, looksLikeAddress } from './node-address.js';
import { decodeLink } from '../input/mangled-link.js';

/**
 * Characters that mail and chat programs add in or around a code, and that no code contains: white space, quoting
 * marks, brackets, punctuation, zero-width and direction marks, and the `=` of soft line breaks.
 */
const WRAPPING = /[\p{White_Space}\p{P}\p{S}\p{Cf}\p{M}]+/gu;

/**
 * Finds a code in untrusted text, such as a link, a message or an owner's kit. A match in a URL fragment wins over a
 * host name that resembles a code.
 *
 * @param prefix - the code's prefix, in lower case
 * @param lengthOf - reads a code's total length from its start; null while the start is incomplete
 * @returns the unvalidated code in lower case; if there is none, the text without wrapping characters
 */
export function findCode(text: string, prefix: string, lengthOf: (code: string) => number | null): string {
  const plain = toAsciiDigits(decodeLink(text).normalize('NFKC')).toLowerCase();
  const start =
    new RegExp(`#(?:/letter/)?(?=${prefix})`, 'u').exec(plain) ??
    new RegExp(`(?:^|[^\\p{L}\\p{N}])(?=${prefix})`, 'u').exec(plain);
  if (start === null) return plain.replace(WRAPPING, '');
  let code = '';
  for (const piece of plain.slice(start.index + start[0].length).split(WRAPPING)) {
    code += piece;
    if (code.length >= (lengthOf(code) ?? Infinity)) break;
  }
  return code;
}

/** The error for text that contains no invite. The message never quotes the text, which may be a seed phrase. */
export function notAnInvite(text: string): ProtocolError {
  const plain = text.trim();
  if (plain.startsWith('wardkeep-card')) {
    return new ProtocolError('INVITE_IS_CARD', 'this is the card of a guardian, not an invite');
  }
  if (plain.startsWith('wardkeep-state')) {
    return new ProtocolError(
      'INVITE_IS_DEVICE',
      'this is the exported state of another device, not an invite: keep it secret',
    );
  }
  if (looksLikeAddress(plain)) return new ProtocolError('INVITE_IS_ADDRESS', 'this is an address, not an invite');
  if (countWords(plain.slice(0, 1000)) >= 6) {
    return new ProtocolError('INVITE_IS_WORDS', 'this is a list of words, not an invite: never share a seed phrase');
  }
  return new ProtocolError('INVITE_PREFIX', 'invite code must begin with wk1');
}
