import { findKeys, isOnlyValidKey, type KeyWarning, MAX_CHECKED_LENGTH, warningsOfKeys } from './keys.js';
import { checkSeedPhrase, loadWordLists, mayBeForeign, type SeedPhraseCheck } from './seed-phrase.js';

/** Later releases may add values. */
export type SecretWarning =
  | KeyWarning
  | 'wrong-word'
  | 'extra-text'
  | 'two-formats'
  | 'other-format'
  | 'weak-checksum'
  | 'unrecognised'
  | 'link-file'
  | 'database-in-use'
  | 'database-may-be-in-use';

export interface SecretToCheck {
  readonly kind: string;
  readonly bytes: Uint8Array;
  readonly fileName?: string | undefined;
  /** Whether a non-empty `-wal` or `-journal` file lies beside it. Omit if unknown. */
  readonly hasJournal?: boolean | undefined;
}

const CHECKED_KINDS = [
  'bip39',
  'seed',
  'electrum',
  'slip39',
  'codex32',
  'aezeed',
  'monero',
  'polyseed',
  'nsec',
  'ncryptsec',
  'xprv',
  'descriptor',
];
const LINK_NAME =
  /\.(?:g(?:doc|sheet|slides|draw|form|map|site|jam|script|table|note|link|shortcut)|url|website|webloc|inetloc|fileloc|lnk|desktop|icloud|papert?|nextcloud|owncloud)$/i;
/** Windows shortcuts, macOS aliases, and pointers of Git LFS and Google Drive, under any name. */
const LINK_STARTS = [
  'L\0\0\0\u0001\u0014\u0002\0',
  'book\0\0\0\0mark',
  '[InternetShortcut]',
  '[Desktop Entry]',
  'version https://git-lfs',
  '{"doc_id"',
];
/** The byte of SQLite's header that is 2 if changes go to a write-ahead log first. */
const SQLITE_WRITE_VERSION = 18;

function decode(bytes: Uint8Array): string {
  const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding).decode(bytes.subarray(0, MAX_CHECKED_LENGTH));
}

const checkSeed = async (text: string): Promise<SeedPhraseCheck> =>
  checkSeedPhrase(text, mayBeForeign(text) ? await loadWordLists() : []);

function warningsOfSeed(check: SeedPhraseCheck, kind: string): SecretWarning[] {
  const { status, words } = check;
  const other: SecretWarning[] = kind === 'bip39' || kind === 'nsec' ? ['other-format'] : [];
  if (status === 'valid') return kind === 'nsec' ? other : [];
  if (status === 'ambiguous') return ['two-formats'];
  if (status === 'electrum') return other;
  if (status === 'monero') return [...other, 'weak-checksum'];
  if (status === 'recognised') return check.needsOthers ? [...other, 'one-of-several'] : other;
  const isNearlySeed = words.length >= 11 && (status !== 'unknown-words' || check.unknown.length === 1);
  if (status === 'extra' || status === 'stray') return ['extra-text'];
  if (isNearlySeed) return ['wrong-word'];
  return CHECKED_KINDS.includes(kind) ? ['unrecognised'] : [];
}

/** Looks for mistakes that would make a secret useless later. Show the warnings, but let the owner continue. */
export async function checkSecret({ kind, bytes, fileName = '', hasJournal }: SecretToCheck): Promise<SecretWarning[]> {
  if (kind === 'bip39-passphrase') return [];
  const text = decode(bytes);
  if (LINK_NAME.test(fileName) || LINK_STARTS.some((start) => text.startsWith(start))) return ['link-file'];
  if (hasJournal === true) return ['database-in-use'];
  if (text.startsWith('SQLite format 3\0'))
    return hasJournal === undefined && bytes[SQLITE_WRITE_VERSION] === 2 ? ['database-may-be-in-use'] : [];
  const keys = bytes.length > MAX_CHECKED_LENGTH ? [] : findKeys(text);
  if (keys.length === 0) return warningsOfSeed(await checkSeed(text), kind);
  return kind === 'bip39' ? ['other-format', ...warningsOfKeys(keys)] : warningsOfKeys(keys);
}

/** The standard form of one valid seed or private key with nothing around it. Null for any other text, which may be guessable. */
export function canonicalSecret(text: string): string | null {
  const [key] = findKeys(text);
  if (key === undefined) {
    // English only: an enrolment must not depend on loading another word list.
    const { status, words } = checkSeedPhrase(text);
    return ['valid', 'electrum', 'ambiguous', 'recognised'].includes(status) ? words.join(' ') : null;
  }
  return isOnlyValidKey(text) && !key.warnings.includes('public-key') && key.format !== 'descriptor' ? key.text : null;
}
