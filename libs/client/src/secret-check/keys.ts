import { isBech32Of, isCodex32, isDescriptorChecksum, isExtendedKey } from '@wardkeep/crypto/internal';

export type KeyWarning =
  | 'wrong-character'
  | 'public-key'
  | 'needs-password'
  | 'one-of-several'
  | 'multisig'
  | 'no-checksum';

export interface FoundKey {
  readonly format: 'nsec' | 'npub' | 'ncryptsec' | 'codex32' | 'extended-key' | 'descriptor';
  readonly text: string;
  readonly warnings: readonly KeyWarning[];
}

/** Longer texts are documents, which are not searched. */
export const MAX_CHECKED_LENGTH = 20_000;

const NOSTR = [
  { format: 'nsec', bytes: 32, warnings: [] },
  { format: 'npub', bytes: 32, warnings: ['public-key'] },
  { format: 'ncryptsec', bytes: 91, warnings: ['needs-password'] },
] as const;
const DESCRIPTOR = /\b(?:sh|wsh|pk|pkh|wpkh|tr|rawtr|combo|multi|sortedmulti|addr|raw)\([^\s"#]{8,}\)(?:#\w*)?/g;
const SPACING = /[\s\p{Cf}-]/gu;
const PRIVATE_KEY = /[(,\]](?:[a-zA-Z]prv|[59KLc]\w{50,51}\b)/;

const found = (
  format: FoundKey['format'],
  text: string,
  isValid: boolean,
  warnings: readonly KeyWarning[],
): FoundKey[] => [{ format, text, warnings: isValid ? warnings : ['wrong-character'] }];
const isMistyped = ({ warnings }: FoundKey): boolean => warnings.includes('wrong-character');

function readKey(text: string): FoundKey[] {
  const lower = text.toLowerCase();
  const nostr = NOSTR.find(({ format }) => lower.startsWith(format));
  if (nostr !== undefined) return found(nostr.format, lower, isBech32Of(text, nostr.bytes), nostr.warnings);
  if (/^ms1\d/.test(lower))
    return found('codex32', lower, isCodex32(lower), lower[8] === 's' ? [] : ['one-of-several']);
  if (!/^[xyztuv]p(?:rv|ub)/.test(lower)) return [];
  const warnings: KeyWarning[] = lower.startsWith('pub', 1) ? ['public-key'] : [];
  // SLIP-132 marks the keys of multisig wallets with a capital.
  if (/^[YZUV]/.test(text)) warnings.push('multisig');
  return found('extended-key', text, isExtendedKey(text), warnings);
}

const readKeys = (text: string): FoundKey[] => (text.match(/[\p{L}\d]{20,}/gu) ?? []).flatMap(readKey);

function readDescriptor(text: string): FoundKey[] {
  const [script = '', checksum] = text.split('#');
  const warnings: KeyWarning[] = checksum === undefined ? ['no-checksum'] : [];
  if (!PRIVATE_KEY.test(script)) warnings.push('public-key');
  else if (/multi(?:_a)?\((?!1,)/.test(script)) warnings.push('multisig');
  const isValid =
    (checksum === undefined || isDescriptorChecksum(script, checksum)) && !readKeys(script).some(isMistyped);
  return found('descriptor', text, isValid, warnings);
}

/** Finds and checks every key and descriptor in a text. */
export function findKeys(text: string): readonly FoundKey[] {
  if (text.length > MAX_CHECKED_LENGTH) return [];
  // A single key is often written in groups, or over several lines.
  const joined = readKey(text.replace(SPACING, ''));
  if (joined.length > 0 && !joined.some(isMistyped)) return joined;
  const descriptors = (text.replaceAll('\\/', '/').match(DESCRIPTOR) ?? []).flatMap(readDescriptor);
  const keys = [...descriptors, ...readKeys(text.replace(DESCRIPTOR, ' '))];
  return keys.length > 0 ? keys : joined.filter((key) => /^[a-z\d]{40,170}$/i.test(key.text));
}

/** Each warning once. A public key beside a private one needs none. */
export function warningsOfKeys(keys: readonly FoundKey[]): KeyWarning[] {
  const isPublic = keys.every(({ warnings }) => warnings.includes('public-key'));
  return [...new Set(keys.flatMap(({ warnings }) => warnings))].filter((each) => isPublic || each !== 'public-key');
}

/** Whether the text is one valid key or descriptor, with nothing unchecked beside it. */
export function isOnlyValidKey(text: string): boolean {
  const [key] = findKeys(text);
  return key !== undefined && !isMistyped(key) && key.text.length === text.replace(SPACING, '').length;
}
