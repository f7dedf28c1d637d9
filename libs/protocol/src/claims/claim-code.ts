/** A claim's id as a code that the claimant shows and a guardian scans. */
import { CryptoError, decodeBase64url, decodeBech32m, encodeBase64url, encodeBech32m } from '@wardkeep/crypto/internal';
import { findCode } from '../invite/find-code.js';
import { type StatementId, statementIdField } from '../statements/fields.js';

const PREFIX = 'wc';
/** Prefix, separator, 32 bytes and a checksum. */
const CHARACTERS = 61;
/** Maximum length of a text that is searched for a code. */
const TEXT_CHARACTERS = 4096;

/** Encodes a claim id as bech32m text starting with `wc1`. It is as public as the six verification words. */
export const encodeClaimCode = (claimId: StatementId | string): string =>
  encodeBech32m(PREFIX, decodeBase64url(claimId));

/** Finds a claim's id in untrusted text, such as a link or a message; null if there is no complete, valid code. */
export function findClaimCode(text: string): StatementId | null {
  if (text.length > TEXT_CHARACTERS) return null;
  try {
    const bytes = decodeBech32m(
      PREFIX,
      findCode(text, `${PREFIX}1`, () => CHARACTERS),
    );
    return bytes.length === 32 ? statementIdField.parse(encodeBase64url(bytes)) : null;
  } catch (error) {
    if (error instanceof CryptoError) return null;
    throw error;
  }
}
