/**
 * Lists the files of zip, tar and gzip archives. Declared sizes are never trusted: data is inflated in small steps and
 * charged to a budget, which is why fflate's `unzipSync` is not used.
 */
import { concatBytes } from '@wardkeep/crypto/internal';
import { Gunzip, Inflate } from 'fflate';

/** The work that is left for one secret, nested archives included. */
export interface ArchiveBudget {
  bytes: number;
  files: number;
}

export const newArchiveBudget = (): ArchiveBudget => ({ bytes: 32 * 1024 * 1024, files: 2000 });

export interface ArchivedFile {
  /** Without folders. */
  readonly name: string;
  /** The bytes in the archive, which may be compressed or encrypted. */
  readonly stored: Uint8Array;
  /** Returns null if the file is encrypted, damaged, compressed by another method, or beyond the budget. */
  read(): Uint8Array | null;
}

/** Deflate expands at most 1032 times, so one step overdraws the budget by about 4 MiB at most. */
const STEP_BYTES = 4096;

const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
const baseName = (path: string): string => path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);

/** Returns null unless `bytes` is an archive. A damaged archive gives the files that can be found. */
export function listArchive(bytes: Uint8Array, name: string, budget: ArchiveBudget): Iterable<ArchivedFile> | null {
  if (bytes[0] === 0x50 && bytes[1] === 0x4b) return listZip(bytes, budget);
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) {
    return [{ name: name.replace(/\.gz$/i, ''), stored: bytes, read: () => expand(bytes, Gunzip, budget) }];
  }
  return textOf(bytes.subarray(257, 262)) === 'ustar' ? listTar(bytes, budget) : null;
}

function charge(bytes: Uint8Array, budget: ArchiveBudget): Uint8Array | null {
  if (budget.files <= 0 || budget.bytes < bytes.length) return null;
  budget.files -= 1;
  budget.bytes -= bytes.length;
  return bytes;
}

function expand(stored: Uint8Array, Stream: typeof Gunzip | typeof Inflate, budget: ArchiveBudget): Uint8Array | null {
  if (charge(stored, budget) === null) return null;
  const chunks: Uint8Array[] = [];
  const stream = new Stream((chunk: Uint8Array) => {
    budget.bytes -= chunk.length;
    chunks.push(chunk);
  });
  try {
    for (let at = 0; at < stored.length && budget.bytes >= 0; at += STEP_BYTES) {
      stream.push(stored.subarray(at, at + STEP_BYTES), at + STEP_BYTES >= stored.length);
    }
    return budget.bytes < 0 ? null : concatBytes(...chunks);
  } catch {
    // fflate throws for damaged data.
    return null;
  } finally {
    for (const chunk of chunks) chunk.fill(0);
  }
}

/** Signatures of PKWARE's APPNOTE, section 4.3. */
const ZIP = { entry: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 } as const;
const IN_ZIP64_FIELD = 0xffffffff;
const [STORED, DEFLATED] = [0, 8];

/** Reads a little-endian number. Bytes past the end count as zero, so a wrong offset matches no signature. */
function numberAt(bytes: Uint8Array, at: number, length: number): number {
  let value = 0;
  for (let place = at + length - 1; place >= at && at < bytes.length; place -= 1) {
    value = value * 256 + (bytes[place] ?? 0);
  }
  return value;
}

function findDirectory(zip: Uint8Array): number {
  for (let at = zip.length - 22; at >= Math.max(0, zip.length - 22 - 0xffff); at -= 1) {
    if (numberAt(zip, at, 4) !== ZIP.end) continue;
    const isZip64 = numberAt(zip, at - 20, 4) === ZIP.zip64Locator;
    return isZip64 ? numberAt(zip, numberAt(zip, at - 12, 8) + 48, 8) : numberAt(zip, at + 16, 4);
  }
  return zip.length;
}

/** Replaces the values that did not fit 32 bits by those of the Zip64 extra field (APPNOTE 4.5.3). */
function widen(values: readonly number[], extra: Uint8Array): number[] {
  let at = 0;
  while (at < extra.length && numberAt(extra, at, 2) !== 1) at += 4 + numberAt(extra, at + 2, 2);
  let taken = 0;
  return values.map((value) => (value === IN_ZIP64_FIELD ? numberAt(extra, at + 4 + 8 * taken++, 8) : value));
}

function* listZip(zip: Uint8Array, budget: ArchiveBudget): Generator<ArchivedFile> {
  let at = findDirectory(zip);
  while (numberAt(zip, at, 4) === ZIP.entry) {
    const field = (offset: number, length: number): number => numberAt(zip, at + offset, length);
    const nameEnd = at + 46 + field(28, 2);
    const extraEnd = nameEnd + field(30, 2);
    const [, size = 0, local = 0] = widen([field(24, 4), field(20, 4), field(42, 4)], zip.subarray(nameEnd, extraEnd));
    const start = local + 30 + numberAt(zip, local + 26, 2) + numberAt(zip, local + 28, 2);
    const stored = zip.subarray(start, start + size);
    const method = field(8, 2) % 2 === 1 ? 'encrypted' : field(10, 2);
    const read = (): Uint8Array | null =>
      method === STORED ? charge(stored, budget) : method === DEFLATED ? expand(stored, Inflate, budget) : null;
    yield { name: baseName(textOf(zip.subarray(at + 46, nameEnd))), stored, read };
    at = extraEnd + field(32, 2);
  }
}

const TAR_BLOCK = 512;

function* listTar(tar: Uint8Array, budget: ArchiveBudget): Generator<ArchivedFile> {
  let at = 0;
  while (at + TAR_BLOCK <= tar.length) {
    const field = (from: number, to: number): string => textOf(tar.subarray(at + from, at + to)).split('\0')[0] ?? '';
    const size = Number.parseInt(field(124, 136), 8);
    if (!(size >= 0)) return;
    const stored = tar.subarray(at + TAR_BLOCK, at + TAR_BLOCK + size);
    yield { name: baseName(field(0, 100)), stored, read: () => charge(stored, budget) };
    at += TAR_BLOCK * (1 + Math.ceil(size / TAR_BLOCK));
  }
}
