/** Finds keys, codex32 shares and descriptors in a text, and verifies their checksums. */
import { isBech32Of, isExtendedKey } from '@wardkeep/crypto/internal';
import { isCodex32, isDescriptorChecksum } from './checksums.js';
import type { SecretWarning } from './secret-warning.js';

interface FoundKey {
  readonly format: 'nsec' | 'npub' | 'ncryptsec' | 'codex32' | 'xprv' | 'xpub' | 'descriptor';
  readonly text: string;
  readonly warnings: readonly SecretWarning[];
}

const NOSTR = [
  { format: 'nsec', bytes: 32, warnings: [] },
  { format: 'npub', bytes: 32, warnings: ['public-key'] },
  { format: 'ncryptsec', bytes: 91, warnings: ['needs-password'] },
] as const;
const DESCRIPTOR = /\b(?:sh|wsh|pk|pkh|wpkh|tr|rawtr|combo|multi|sortedmulti|addr|raw)\([^\s"#]{8,}\)(?:#\w*)?/g;
const SPACING = /[\s\p{Cf}-]/gu;
const PRIVATE_KEY = /[(,\]](?:[a-zA-Z]prv|[59KLc]\w{50,51}\b)/g;
/** Long enough to be most of a key, and not a word. */
const TOKEN = /[\p{L}\d]{30,}/gu;

const found = (
  format: FoundKey['format'],
  text: string,
  isValid: boolean,
  warnings: readonly SecretWarning[],
): FoundKey[] => [{ format, text, warnings: isValid ? warnings : ['wrong-character'] }];
const isMistyped = ({ warnings }: FoundKey): boolean => warnings.includes('wrong-character');

function readKey(text: string): FoundKey[] {
  const lower = text.toLowerCase();
  const nostr = NOSTR.find(({ format }) => new RegExp(`^${format}[1l]`).test(lower));
  if (nostr !== undefined) return found(nostr.format, lower, isBech32Of(text, nostr.bytes), nostr.warnings);
  if (/^ms[1l]\d/.test(lower))
    return found('codex32', lower, isCodex32(text), lower[8] === 's' ? [] : ['one-of-several']);
  if (!/^[xyztuvXYZTUV](?:prv|pub|PRV|PUB)/.test(text)) return [];
  const isPublic = lower.startsWith('pub', 1);
  const warnings: SecretWarning[] = isPublic ? ['public-key'] : [];
  // SLIP-132 marks the keys of multisig wallets with a capital.
  if (/^[YZUV]/.test(text)) warnings.push('multisig');
  return found(isPublic ? 'xpub' : 'xprv', text, isExtendedKey(text), warnings);
}

const readKeys = (text: string): FoundKey[] => (text.match(TOKEN) ?? []).flatMap(readKey);

function readDescriptor(text: string): FoundKey[] {
  const [script = '', checksum] = text.split('#');
  // Program code also has calls such as tr(message).
  if (checksum === undefined && script.match(TOKEN) === null) return [];
  const warnings: SecretWarning[] = checksum === undefined ? ['no-checksum'] : [];
  const privateKeys = script.match(PRIVATE_KEY)?.length ?? 0;
  const threshold = Number(/(?:multi|multi_a|thresh)\((\d+),/.exec(script)?.[1] ?? 1);
  if (privateKeys < threshold) warnings.push(privateKeys === 0 ? 'public-key' : 'one-of-several');
  const isValid =
    (checksum === undefined || isDescriptorChecksum(script, checksum)) && !readKeys(script).some(isMistyped);
  return found('descriptor', text, isValid, warnings);
}

/** Finds one valid key or descriptor with nothing beside it. It may be written in groups, or over several lines. */
export function findOnlyKey(text: string): FoundKey | null {
  const joined = text.replace(SPACING, '');
  const [key] = joined.match(DESCRIPTOR)?.[0] === joined ? readDescriptor(joined) : readKey(joined);
  return key === undefined || isMistyped(key) ? null : key;
}

/** Finds and checks every key and descriptor in a text. */
export function findKeys(text: string): readonly FoundKey[] {
  const only = findOnlyKey(text);
  if (only !== null) return [only];
  // JSON may escape the slashes of a derivation path.
  const descriptors = (text.replaceAll('\\/', '/').match(DESCRIPTOR) ?? []).flatMap(readDescriptor);
  const keys = [...descriptors, ...readKeys(text.replace(DESCRIPTOR, ' '))];
  const joined = text.replace(SPACING, '');
  return keys.length === 0 && /^[a-z\d]{10,170}$/i.test(joined) && /\d/.test(joined) ? readKey(joined) : keys;
}
