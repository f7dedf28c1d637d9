/** Strips image metadata: location, time, device, and thumbnails that may show cropped content. */
import type { EvidenceInput } from '@wardkeep/protocol/internal';

/** No replacement is longer than its original, except for a missing end marker. */
export const MOST_ADDED_BYTES = 2;

/**
 * Removes everything from a JPEG or PNG that is not needed to draw it, but keeps its orientation. The image is not
 * re-encoded, so small print stays readable. A PDF is returned unchanged, because editing it would break signatures.
 *
 * @returns null for a damaged image
 */
export function withoutMetadata(mediaType: EvidenceInput['mediaType'], bytes: Uint8Array): Uint8Array | null {
  if (mediaType === 'application/pdf') return bytes;
  const clean = new Uint8Array(bytes.length + MOST_ADDED_BYTES);
  let length = 0;
  const keep: Keep = (part) => {
    clean.set(part, length);
    length += part.length;
  };
  return (mediaType === 'image/png' ? cleanPng : cleanJpeg)(bytes, keep) ? clean.subarray(0, length) : null;
}

type Keep = (part: ArrayLike<number>) => void;

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
const textAt = (bytes: Uint8Array, at: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(at, at + length));

/** Chunks needed to render a PNG (PNG, third edition, 11.2, 11.3.1–11.3.2). Excludes text, time and named profiles. */
const DRAWN = new Set('IHDR PLTE IDAT IEND tRNS gAMA cHRM sRGB cICP sBIT bKGD'.split(' '));

function cleanPng(bytes: Uint8Array, keep: Keep): boolean {
  const view = viewOf(bytes);
  keep(bytes.subarray(0, 8));
  for (let at = 8; at + 12 <= bytes.length;) {
    const end = at + 12 + view.getUint32(at);
    if (end > bytes.length) return false;
    const type = textAt(bytes, at + 4, 4);
    if (DRAWN.has(type)) keep(bytes.subarray(at, end));
    if (type === 'IEND') return true;
    const exif = type === 'eXIf' ? orientationOnly(bytes.subarray(at + 8, end - 4)) : null;
    if (exif !== null) {
      const content = [...bytes.subarray(at + 4, at + 8), ...exif];
      keep([0, 0, 0, exif.length, ...content, ...crcOf(content)]);
    }
    at = end;
  }
  return false;
}

/** The CRC of a chunk's type and data (PNG, third edition, 5.5). */
function crcOf(bytes: readonly number[]): number[] {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return [24, 16, 8, 0].map((shift) => (~crc >>> shift) & 0xff);
}

/** Markers of ISO/IEC 10918-1, table B.1. Frames, tables and scans lie from FIRST_DRAWN up to JFIF. */
const [FIRST_DRAWN, END, START_OF_SCAN, JFIF, EXIF, ADOBE] = [0xc0, 0xd9, 0xda, 0xe0, 0xe1, 0xee] as const;
const [FIRST_RESTART, START] = [0xd0, 0xd8] as const;

function cleanJpeg(bytes: Uint8Array, keep: Keep): boolean {
  const view = viewOf(bytes);
  const keepSegment = (marker: number, data: readonly number[]): void =>
    keep([0xff, marker, 0, data.length + 2, ...data]);
  let hasScan = false;
  keep(bytes.subarray(0, 2));
  for (let at = 2; at + 4 <= bytes.length;) {
    if (bytes[at] !== 0xff) return false;
    const marker = view.getUint8(at + 1);
    // Data after the end marker is another image or a video, with its own metadata.
    if (marker === END) break;
    // Any number of fill bytes may precede a marker.
    if (marker === 0xff) {
      at += 1;
      continue;
    }
    // These have no length. Kept with one, they could carry a segment of metadata into the clean image.
    if (marker >= FIRST_RESTART && marker <= START) return false;
    let end = at + 2 + view.getUint16(at + 2);
    if (end < at + 4 || end > bytes.length) return false;
    const data = bytes.subarray(at + 4, end);
    if (marker === START_OF_SCAN) [end, hasScan] = [endOfScan(bytes, end), true];
    if (marker >= FIRST_DRAWN && marker < JFIF) keep(bytes.subarray(at, end));
    else if (marker === ADOBE && textAt(data, 0, 5) === 'Adobe') keepSegment(marker, [...data.subarray(0, 12)]);
    else if (marker === JFIF && textAt(data, 0, 5) === 'JFIF\0') {
      // The last two bytes of the header are the width and height of a thumbnail.
      keepSegment(marker, [...data.subarray(0, 14)].fill(0, 12));
    } else if (marker === EXIF && textAt(data, 0, 6) === 'Exif\0\0') {
      const exif = orientationOnly(data.subarray(6));
      if (exif !== null) keepSegment(marker, [...data.subarray(0, 6), ...exif]);
    }
    at = end;
  }
  keep([0xff, END]);
  return hasScan;
}

/** Within a scan 0xff is followed by 0x00, or by a restart marker. */
function endOfScan(bytes: Uint8Array, start: number): number {
  for (let at = bytes.indexOf(0xff, start); at >= 0 && at + 1 < bytes.length; at = bytes.indexOf(0xff, at + 1)) {
    const next = bytes[at + 1] ?? 0;
    if (next !== 0 && next !== 0xff && (next < 0xd0 || next > 0xd7)) return at;
  }
  return bytes.length;
}

const ORIENTATION = 0x0112;

/** Reduces Exif 2.32 data to its orientation, without which photos from phones would appear sideways. */
function orientationOnly(tiff: Uint8Array): number[] | null {
  const header = [0x4d, 0x4d, 0, 42, 0, 0, 0, 8];
  const only = (value: number): number[] => [...header, 0, 1, 1, 0x12, 0, 3, 0, 0, 0, 1, 0, value, 0, 0, 0, 0, 0, 0];
  if (tiff.length < only(1).length) return null;
  const view = viewOf(tiff);
  const isLittle = tiff[0] === 0x49;
  const directory = view.getUint32(4, isLittle);
  if (directory + 2 > tiff.length) return null;
  const end = Math.min(tiff.length, directory + 2 + view.getUint16(directory, isLittle) * 12);
  for (let entry = directory + 2; entry + 12 <= end; entry += 12) {
    if (view.getUint16(entry, isLittle) === ORIENTATION) return only(view.getUint16(entry + 8, isLittle) & 0xff);
  }
  return null;
}
