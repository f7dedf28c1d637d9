/** Splits an owner's kit across sheets of paper with a threshold. */
import {
  aeadOverhead,
  concatBytes,
  sealAead,
  SecretBytes,
  sha256,
  sixWords,
  splitShards,
  type Bytes,
  type Rng,
} from '@wardkeep/crypto/internal';
import { deflateSync } from 'fflate/browser';
import { KitError } from './paper-kit.js';
import { LINE_BYTES, writeLine } from './kit-line.js';

/** Version of the sheet format. */
export const SHEET_VERSION = 1;
/** Maximum number of sheets in a set; more are impractical to store separately. */
export const MAX_SHEETS = 16;
/** Length of a set's id in bytes, enough for six words. */
export const ID_BYTES = 9;
const KEY_BYTES = 32;
/** Number of lines unique to each sheet. The remaining lines are common to the set. */
export const OWN_LINES = 3;
/** Maximum number of common lines per QR code, so that phones can still scan it. */
const MAX_LINES_PER_CODE = 20;
/** The length field has two bytes, and a larger kit is impractical to print. */
const MAX_KIT_BYTES = 8192;
/** Far above any real kit. Deflate could expand a forged one to a thousand times its size. */
export const MAX_UNPACKED_BYTES = 1024 * 1024;

/** The prefix of every QR code. */
export const CODE_MARK = 'WKS1';

/** One sheet, ready to be printed. */
export interface KitSheet {
  /** Starts at 1. */
  readonly sheet: number;
  readonly count: number;
  /** The threshold: the number of sheets needed to reassemble the kit. */
  readonly needed: number;
  /** Six words that identify the set. */
  readonly words: readonly string[];
  /** Lines for typing. The first {@link OWN_LINES} are unique to this sheet. */
  readonly lines: readonly string[];
  /** The same lines as QR code contents. */
  readonly codes: readonly string[];
}

/** Encodes a set's id as six words. */
export function wordsOfSet(id: Uint8Array): readonly string[] {
  const digest = new Uint8Array(32);
  digest.set(id);
  return sixWords(digest);
}

/** The set's parameters, which are the AEAD associated data and start each sheet's first line. */
export const encodeSetParameters = (needed: number, count: number, length: number): Bytes =>
  Uint8Array.of(SHEET_VERSION, needed, count, length >> 8, length & 0xff);

/**
 * Compresses and encrypts a kit under a random key, and splits the key with Shamir's scheme. Each sheet has one share
 * and the whole ciphertext.
 *
 * @param kit - at most 8 KiB once compressed
 * @param needed - the threshold, 2 to `count`
 * @param count - the number of sheets, at most 16
 * @throws KitError KIT_SHEETS_INVALID, KIT_TOO_LARGE
 */
export async function splitKit(kit: Uint8Array, needed: number, count: number, rng: Rng): Promise<readonly KitSheet[]> {
  if (![needed, count].every(Number.isInteger) || needed < 2 || needed > count || count > MAX_SHEETS) {
    const bounds = `2 to ${MAX_SHEETS} sheets, with a threshold from 2 to their number`;
    throw new KitError('KIT_SHEETS_INVALID', `kit must be split into ${bounds}, got ${needed} of ${count}`);
  }
  const packed = deflateSync(kit);
  if (packed.length > MAX_KIT_BYTES - aeadOverhead || kit.length > MAX_UNPACKED_BYTES) {
    throw new KitError('KIT_TOO_LARGE', `kit must be at most ${MAX_KIT_BYTES} bytes`);
  }
  const length = packed.length + aeadOverhead;
  const key = SecretBytes.random(rng, KEY_BYTES);
  try {
    const sealed = sealAead(key.reveal(), packed, encodeSetParameters(needed, count, length), rng);
    const id = sha256(sealed).slice(0, ID_BYTES);
    const common = chunksOf(sealed, LINE_BYTES).map((bytes, at) => writeLine({ line: OWN_LINES + 1 + at, id }, bytes));
    const parts = await splitShards(key.reveal(), count, needed);
    return parts.map((part, at) => {
      const sheet = at + 1;
      const head = concatBytes(encodeSetParameters(needed, count, length), Uint8Array.of(sheet), id, part);
      const own = chunksOf(head, LINE_BYTES).map((bytes, row) =>
        writeLine(row === 0 ? { line: 1 } : { line: row + 1, id, sheet }, bytes),
      );
      part.fill(0);
      const lines = [...own, ...common];
      return { sheet, count, needed, words: wordsOfSet(id), lines, codes: codesOf(own, common) };
    });
  } finally {
    key.wipe();
  }
}

/** Each code has its sheet's own lines and the position of its common lines, so codes can be scanned in any order. */
function codesOf(own: readonly string[], common: readonly string[]): readonly string[] {
  const codes = Math.ceil(common.length / MAX_LINES_PER_CODE);
  const size = Math.ceil(common.length / codes);
  return Array.from({ length: codes }, (_, at) => {
    const first = OWN_LINES + 1 + at * size;
    return [CODE_MARK, String(first), ...own, ...common.slice(at * size, (at + 1) * size)].join('/');
  });
}

function chunksOf(bytes: Uint8Array, size: number): readonly Uint8Array[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) => bytes.subarray(at * size, (at + 1) * size));
}
