/** Checks a secret before it is stored (docs/adr/versions.md). */
import '@wardkeep/protocol/internal/polyfills';
import { skimText } from '@wardkeep/protocol/internal';
import { findFileWarnings } from './check-file.js';
import { checkFedimintWallet, checkText, findCanonicalText, loadListsFor, MAX_TEXT_LENGTH } from './check-text.js';
import type { SecretWarning } from './secret-warning.js';

/** The kind of the secret that names, in UTF-8, the app that restores a backup's seed. */
export const WALLET_APP_KIND = 'wallet-app';

export interface SecretToCheck {
  /** If it names a format, such as `bip39` or `nsec`, any other content gets a warning. */
  readonly kind: string;
  readonly bytes: Uint8Array;
  readonly fileName?: string | undefined;
  /** Whether a non-empty `-wal` or `-journal` file lies beside it. Omit if unknown. */
  readonly hasJournal?: boolean | undefined;
}

/** No encoding needs more bytes for a UTF-16 code unit. */
const MAX_CHARACTER_BYTES = 4;
/** Twelve Chinese characters and their spaces. */
const SHORTEST_SEED = 23;

/** The start of a secret as text. Links and databases are binary, and are recognised by their start too. */
export const skimSecret = (bytes: Uint8Array): string =>
  skimText(bytes.subarray(0, MAX_TEXT_LENGTH * MAX_CHARACTER_BYTES));

/** Empty for a binary file. NULs alone do not make one: padding and UTF-16 without a byte order mark have them too. */
export const readableText = (text: string): string =>
  text.includes('\0') && /\ufffd|[^\P{Cc}\0\s]/u.test(text) ? '' : text;

/**
 * Looks for mistakes that would make a secret useless later. Show the warnings, but let the owner continue: `enrol` and
 * `renew` refuse what is provably broken, with `SECRET_BROKEN`.
 */
export async function checkSecret(secret: SecretToCheck): Promise<SecretWarning[]> {
  const { kind, bytes } = secret;
  if (kind === 'bip39-passphrase' || kind === WALLET_APP_KIND) return [];
  const text = skimSecret(bytes);
  const warnings = findFileWarnings(secret, text);
  if (warnings.length > 0) return warnings;
  const readable = readableText(text);
  return (
    checkFedimintWallet(bytes, kind) ??
    checkText(readable, kind, await loadListsFor(readable.replaceAll('\0', ''))).warnings
  );
}

/**
 * The standard form of one valid seed or private key with nothing around it. Null for any other text, which may be
 * guessable. Also null if a page cannot fetch the word lists: that must not stop a recovery.
 */
export async function canonicalSecret(text: string): Promise<string | null> {
  if (text.length < SHORTEST_SEED) return null;
  const lists = await loadListsFor(text).catch(() => null);
  return lists === null ? null : findCanonicalText(text, lists);
}
