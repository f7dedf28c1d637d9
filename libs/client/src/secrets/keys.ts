/** Finds keys, codex32 shares and descriptors in a text, and verifies their checksums. */
import { isBech32Of, isExtendedKey, isWifKey } from '@wardkeep/crypto/internal';
import { isCodex32, isDescriptorChecksum } from './checksums.js';
import type { SecretWarning } from './secret-warning.js';
import { LABEL } from './seed-heading.js';

export interface FoundKey {
  readonly format: 'nsec' | 'npub' | 'ncryptsec' | 'codex32' | 'xprv' | 'xpub' | 'wif' | 'descriptor';
  readonly text: string;
  readonly warnings: readonly SecretWarning[];
}

interface KeysInText {
  readonly keys: readonly FoundKey[];
  /** The text without those keys. */
  readonly rest: string;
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
const MIN_TOKEN_LENGTH = 30;
export const TOKEN = new RegExp(`[\\p{L}\\d]{${String(MIN_TOKEN_LENGTH)},}`, 'gu');
const PIECE = /[\p{L}\d]+/gu;
/** An encrypted Nostr key has 162 characters. */
const MAX_KEY_LENGTH = 170;
/** How the keys with a named format begin. */
const KEY_START = /^(?:nsec|npub|ncry|ms[1l]|[xyztuv]p[ru])/i;
/** A private key in wallet import format (WIF). Its first character depends on the network. */
const WIF = /^[5-9KLQTXc][a-zA-Z\d]{50,51}$/;
/** Bitcoin's WIF, give or take two characters. Other networks' beginnings are too common in text to suggest a mistake. */
const NEARLY_WIF = /^(?:5[hjk]|k[w-z]|l[1-5])[\p{L}\d]{47,52}$/iu;
const WIF_START = /^(?:[5-9KLQTXkl]|c[M-W])/;
const MAX_WIF_LENGTH = 54;
/** A WIF key has about nine capitals that follow a small letter. Prose has next to none. */
const MIN_INNER_CAPITALS = 3;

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
  if (WIF.test(text) && isWifKey(text)) return found('wif', text, true, []);
  if (!/^[xyztuvXYZTUV](?:prv|pub|PRV|PUB)/.test(text)) return [];
  const isPublic = lower.startsWith('pub', 1);
  const warnings: SecretWarning[] = isPublic ? ['public-key'] : [];
  // SLIP-132 marks the keys of multisig wallets with a capital.
  if (/^[YZUV]/.test(text)) warnings.push('multisig');
  return found(isPublic ? 'xpub' : 'xprv', text, isExtendedKey(text), warnings);
}

/** Pieces of a text without the gaps between them. `end` is where the last one ends in the text. */
interface Join {
  readonly joined: string;
  readonly end: number;
}

/** The first piece, then the first two joined, and so on, while they could be one key. */
function joinsOf(pieces: readonly RegExpExecArray[], maxLength: number): Join[] {
  const joins: Join[] = [];
  let joined = '';
  for (const { 0: piece, index } of pieces) {
    joined += piece;
    if (joins.length > 0 && joined.length > maxLength) break;
    joins.push({ joined, end: index + piece.length });
  }
  return joins;
}

/** WIF has no prefix of its own, so a mistyped key is told from prose by its capitals, and from base64 by its neighbours. */
function isNearlyWif(text: string, start: number, { joined, end }: Join): boolean {
  if (!NEARLY_WIF.test(joined) || /[+/]/.test(text.slice(Math.max(start - 1, 0), end + 1))) return false;
  return (
    joined.length === end - start || (text.slice(start, end).match(/[a-z][A-Z]/g) ?? []).length >= MIN_INNER_CAPITALS
  );
}

/** Reads the key that begins with the first of these pieces, and says where it ends. */
function findKeyAt(text: string, pieces: readonly RegExpExecArray[]): { key: FoundKey; end: number } | null {
  const [{ 0: piece, index: start } = { 0: '', index: 0 }] = pieces;
  const joins = joinsOf(pieces, KEY_START.test(piece) ? MAX_KEY_LENGTH : MAX_WIF_LENGTH);
  const readings = joins
    .filter(({ joined }) => joined.length >= MIN_TOKEN_LENGTH)
    .flatMap(({ joined, end }) => readKey(joined).map((key) => ({ key, end })));
  const reading =
    readings.find(({ key }) => !isMistyped(key)) ?? readings.find(({ end }) => end === start + piece.length);
  if (reading !== undefined) return reading;
  const wif = joins.find((join) => isNearlyWif(text, start, join));
  return wif === undefined
    ? null
    : { key: { format: 'wif', text: wif.joined, warnings: ['wrong-character'] }, end: wif.end };
}

/** Finds the keys in a text. A key may be wrapped by a mail program, or written in groups. */
function splitKeys(text: string): KeysInText {
  const pieces = [...text.matchAll(PIECE)];
  const keys: FoundKey[] = [];
  let rest = '';
  let end = 0;
  for (const [at, { 0: piece, index }] of pieces.entries()) {
    if (index < end || !(KEY_START.test(piece) || WIF_START.test(piece))) continue;
    const reading = findKeyAt(text, pieces.slice(at, at + MAX_KEY_LENGTH));
    if (reading === null) continue;
    keys.push(reading.key);
    rest += text.slice(end, index);
    end = reading.end;
  }
  return { keys, rest: rest + text.slice(end) };
}

function readDescriptor(text: string): FoundKey[] {
  const [script = '', checksum] = text.split('#');
  // Program code also has calls such as tr(message).
  if (checksum === undefined && script.match(TOKEN) === null) return [];
  const warnings: SecretWarning[] = checksum === undefined ? ['no-checksum'] : [];
  const privateKeys = script.match(PRIVATE_KEY)?.length ?? 0;
  const threshold = Number(/(?:multi|multi_a|thresh)\((\d+),/.exec(script)?.[1] ?? 1);
  if (privateKeys < threshold) warnings.push(privateKeys === 0 ? 'public-key' : 'one-of-several');
  const isValid =
    (checksum === undefined || isDescriptorChecksum(script, checksum)) && !splitKeys(script).keys.some(isMistyped);
  return found('descriptor', text, isValid, warnings);
}

/** Finds one valid key or descriptor with nothing beside it. It may be written in groups, or over several lines. */
export function findOnlyKey(text: string): FoundKey | null {
  const joined = text.replace(SPACING, '');
  const [key] = joined.match(DESCRIPTOR)?.[0] === joined ? readDescriptor(joined) : readKey(joined);
  return key === undefined || isMistyped(key) ? null : key;
}

/** Joins the lines of a descriptor that was wrapped inside its brackets or its checksum. */
function unwrapDescriptors(text: string): string {
  const lines: string[] = [];
  for (const line of text.split(/\r\n?|\n/)) {
    const last = lines.at(-1)?.trimEnd() ?? '';
    const tail = last.split(/\s/).at(-1) ?? '';
    const isOpen = tail.split('(').length > tail.split(')').length;
    const isInChecksum = /\)(?:#\w{0,7})?$/.test(tail) && /\)#\w{8}$/.test(tail + line.trim());
    if ((isOpen || isInChecksum) && /^\S+$/.test(line.trim())) lines[lines.length - 1] = last + line.trim();
    else lines.push(line);
  }
  return lines.join('\n');
}

/** Finds and checks every key and descriptor in a text. */
export function findKeys(text: string): KeysInText {
  const [label = ''] = LABEL.exec(text) ?? [];
  const only = label.match(TOKEN) === null ? findOnlyKey(text.slice(label.length)) : null;
  if (only !== null) return { keys: [only], rest: label };
  const unwrapped = unwrapDescriptors(text);
  // JSON may escape the slashes of a derivation path.
  const descriptors = (unwrapped.replaceAll('\\/', '/').match(DESCRIPTOR) ?? []).flatMap(readDescriptor);
  const { keys, rest } = splitKeys(descriptors.length === 0 ? text : unwrapped.replace(DESCRIPTOR, ' '));
  if (descriptors.length + keys.length > 0) return { keys: [...descriptors, ...keys], rest };
  const joined = text.replace(SPACING, '');
  return { keys: /^[a-z\d]{10,170}$/i.test(joined) && /\d/.test(joined) ? readKey(joined) : [], rest };
}
