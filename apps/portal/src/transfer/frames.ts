/**
 * Encodes a text as QR frames, `WT2/<transfer>/<place>/<count>/<part>`; decodes them in any order, with repeats.
 * A frame has only capitals, digits and slashes, which take 5.5 bits each in a QR code instead of 8.
 */
import { encodeBase32, sha256, utf8 } from '@wardkeep/crypto/internal';

/** Characters per frame. They fit a code of 77 modules a side (version 15), which a cheap camera resolves. */
const PART = 700;
/** Nobody holds a phone still for more frames than this. */
export const MAX_FRAMES = 200;
const ID_CHARACTERS = 8;
const FRAME = /^WT2\/([A-Z2-7]{8})\/([1-9]\d{0,2})\/([1-9]\d{0,2})\/([A-Z2-7]{1,700})$/;

export interface Collected {
  readonly id: string;
  readonly count: number;
  /** Keyed by position, from 1. */
  readonly parts: ReadonlyMap<number, string>;
}

const idOf = (text: string): string => encodeBase32(sha256(utf8(text))).slice(0, ID_CHARACTERS);

/** Splits the output of `exportMove` (base32). Returns no frames if it is too long. */
export function framesOf(text: string): readonly string[] {
  const count = Math.ceil(text.length / PART);
  if (count > MAX_FRAMES) return [];
  const head = `WT2/${idOf(text)}`;
  return Array.from({ length: count }, (_, at) => {
    return `${head}/${String(at + 1)}/${String(count)}/${text.slice(at * PART, (at + 1) * PART)}`;
  });
}

/** As {@link framesOf}, for an export that is under way. The library refuses one that is far too long. */
export const framesOfExport = (exporting: Promise<string>): Promise<readonly string[]> =>
  exporting.then(framesOf, (error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === 'PAYLOAD_TOO_LARGE') return [];
    throw error;
  });

export const isFrame = (read: string): boolean => FRAME.test(read);

/** The reassembled text, or null while frames are missing. */
export function textOf(collected: Collected | null): string | null {
  if (collected === null || collected.parts.size < collected.count) return null;
  return Array.from({ length: collected.count }, (_, at) => collected.parts.get(at + 1) ?? '').join('');
}

/**
 * Adds a scanned frame. The first frame selects the transfer, and anything else is ignored. Returns null, which
 * restarts the scan, if the complete text does not match its hash.
 */
export function collectFrame(collected: Collected | null, read: string): Collected | null {
  const [, id = '', place, count, part = ''] = FRAME.exec(read) ?? [];
  const [at, all] = [Number(place), Number(count)];
  if (id === '' || at > all || all > MAX_FRAMES) return collected;
  const before = collected ?? { id, count: all, parts: new Map<number, string>() };
  if (before.id !== id || before.count !== all || before.parts.has(at)) return collected;
  const next = { ...before, parts: new Map([...before.parts, [at, part]]) };
  const text = textOf(next);
  return text === null || idOf(text) === id ? next : null;
}
