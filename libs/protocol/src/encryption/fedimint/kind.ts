/** Recognises a Fedimint wallet's secret. Separate from the codec, so that pages can load that on demand. */
import { findText } from '../../input/text-file.js';

/** The kind of the secret whose bytes `encodeFedimintWallet` returns. */
export const FEDIMINT_WALLET_KIND = 'fedimint-wallet';

/** The first line of every version, up to its number. */
export const FEDIMINT_WALLET_TITLE = 'Fedimint wallet backup, version ';

/** Whether a file or note claims to be such a secret, of any version. It may still be malformed. */
export const hasFedimintWalletTitle = (bytes: Uint8Array): boolean =>
  findText(bytes)?.trimStart().startsWith(FEDIMINT_WALLET_TITLE) === true;
