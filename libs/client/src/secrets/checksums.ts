/** The checksums of other wallets' formats. They only detect typing mistakes: nothing here derives or decrypts a key. */
import { utf8 } from '@wardkeep/crypto/internal';

const BECH32 = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
const valuesOf = (text: string, alphabet = BECH32): number[] => Array.from(text, (each) => alphabet.indexOf(each));

/** The remainder of a BCH code with `length` check symbols, each of as many bits as `generator` has rows. */
function remainder(generator: readonly bigint[], length: number, symbols: readonly number[]): bigint {
  const width = BigInt(generator.length);
  const size = generator.length * length;
  return symbols.reduce((state, symbol) => {
    const wide = (state << width) ^ BigInt(symbol);
    const rows = generator.filter((_, bit) => ((wide >> BigInt(size + bit)) & 1n) === 1n);
    return rows.reduce((sum, row) => sum ^ row, BigInt.asUintN(size, wide));
  }, 1n);
}

function crc32(polynomial: number, bytes: Iterable<number>): number {
  let state = -1;
  for (const byte of bytes) {
    state ^= byte;
    for (let bit = 0; bit < 8; bit += 1) state = (state >>> 1) ^ ((state & 1) * polynomial);
  }
  return ~state >>> 0;
}

const RS1024 = [
  0xe0e040n,
  0x1c1c080n,
  0x3838100n,
  0x7070200n,
  0xe0e0009n,
  0x1c0c2412n,
  0x38086c24n,
  0x3090fc48n,
  0x21b1f890n,
  0x3f3f120n,
];

/** The words of a share that are not its value: four of header and three of checksum. */
const SLIP39_OVERHEAD = 7;
const slip39Padding = (count: number): number => ((count - SLIP39_OVERHEAD) * 10) % 16;

/** A share's value has at least 128 bits, in steps of 16, and at most 8 bits of padding. */
export const isSlip39Length = (count: number): boolean => count >= 20 && slip39Padding(count) <= 8;

/** SLIP-39, "Format of the share mnemonic". Takes the words' indices, and returns null unless they are a valid share. */
export function findSlip39Share(indices: readonly number[]): { readonly needsOthers: boolean } | null {
  const [, flags = 0, group = 0, member = 0, padded = 0] = indices;
  if (!isSlip39Length(indices.length) || padded >> (10 - slip39Padding(indices.length)) !== 0) return null;
  const customisation = utf8((flags & 16) === 0 ? 'shamir' : 'shamir_extendable');
  if (remainder(RS1024, 3, [...customisation, ...indices]) !== 1n) return null;
  const groupThreshold = ((group >> 2) & 15) + 1;
  const groupCount = (((group & 3) << 2) | (member >> 8)) + 1;
  const memberThreshold = (member & 15) + 1;
  return groupThreshold > groupCount ? null : { needsOthers: groupThreshold > 1 || memberThreshold > 1 };
}

/** LND's aezeed: 33 bytes that start with version 0 and end with a CRC-32C. */
export function isAezeed(indices: readonly number[]): boolean {
  if (indices.length !== 24) return false;
  const value = indices.reduce((sum, index) => (sum << 11n) | BigInt(index), 0n);
  const bytes = Array.from({ length: 29 }, (_, at) => Number((value >> BigInt(8 * (32 - at))) & 255n));
  return bytes[0] === 0 && crc32(0x82f63b78, bytes) === Number(BigInt.asUintN(32, value));
}

/** Polyseed, "Encoding": 16 coefficients over GF(2048) of a polynomial with the root 2. Null unless valid for Monero. */
export function findPolyseed(indices: readonly number[]): { readonly isEncrypted: boolean } | null {
  const value = indices.reduceRight((sum, index) => (sum << 1) ^ (sum < 1024 ? 0 : 0x805) ^ index, 0);
  const [, firstFeature = 0] = indices;
  return indices.length === 16 && value === 0 ? { isEncrypted: (firstFeature & 1) === 1 } : null;
}

/** Monero's original seeds: a CRC-32 of the other words' prefixes picks the word that the last one repeats. */
export function hasMoneroCheckWord(words: readonly string[], prefixLength: number): boolean {
  const prefixes = words.map((word) => word.slice(0, prefixLength));
  const last = prefixes.pop();
  return last !== undefined && prefixes[crc32(0xedb88320, utf8(prefixes.join(''))) % prefixes.length] === last;
}

const CODEX_SHORT = [
  0x19dc500ce73fde210n,
  0x1bfae00def77fe529n,
  0x1fbd920fffe7bee52n,
  0x1739640bdeee3fdadn,
  0x7729a039cfc75f5an,
];
const CODEX_LONG = [
  0x3d59d273535ea62d897n,
  0x7a9becb6361c6c51507n,
  0x543f9b7e6c38d8a2a0en,
  0xc577eaeccf1990d13cn,
  0x1887f74f8dc71b10651n,
];
/** "ms", expanded as in BIP-173. */
const CODEX_PREFIX = [3, 3, 0, 13, 19];

/** BIP-93, for a master seed of 16 to 64 bytes or a share of one. */
export function isCodex32(text: string): boolean {
  const lower = text === text.toUpperCase() ? text.toLowerCase() : text;
  if (!/^ms1(?:0.{4}s|[2-9].{5})(?:.{39,87}|.{90,118})$/.test(lower)) return false;
  const data = valuesOf(lower.slice(3));
  const [generator, length, residue] =
    data.length <= 93 ? [CODEX_SHORT, 13, 0x10ce0795c2fd1e62an] : [CODEX_LONG, 15, 0x43381e570bf4798ab26n];
  const paddingBits = ((data.length - 6 - length) * 5) % 8;
  return !data.includes(-1) && paddingBits <= 4 && remainder(generator, length, [...CODEX_PREFIX, ...data]) === residue;
}

const DESCRIPTOR = [0xf5dee51989n, 0xa9fdca3312n, 0x1bab10e32dn, 0x3706b1677an, 0x644d626ffdn];
const DESCRIPTOR_ALPHABET =
  '0123456789()[],\'/*abcdefgh@:$%{}IJKLMNOPQRSTUVWXYZ&+-.;<=>?!^_|~ijklmnopqrstuvwxyzABCDEFGH`#"\\ ';

/** BIP-380, "Checksum". */
export function isDescriptorChecksum(script: string, checksum: string): boolean {
  const values = valuesOf(script, DESCRIPTOR_ALPHABET);
  const check = valuesOf(checksum);
  if (check.length !== 8 || [...values, ...check].includes(-1)) return false;
  const symbols: number[] = [];
  for (let at = 0; at < values.length; at += 3) {
    const triple = values.slice(at, at + 3);
    symbols.push(
      ...triple.map((value) => value & 31),
      triple.reduce((sum, value) => sum * 3 + (value >> 5), 0),
    );
  }
  return remainder(DESCRIPTOR, 8, [...symbols, ...check]) === 1n;
}
