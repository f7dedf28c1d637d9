/** Strips image metadata: location, time, device, and thumbnails that may show cropped content. */
import type { EvidenceInput } from '@wardkeep/protocol';

const ASCII = new TextDecoder('latin1');

/** Chunks needed to render a PNG (PNG, third edition, 11.2, 11.3.1–11.3.2). Excludes text, time and Exif. */
const DRAWN = new Set('IHDR PLTE IDAT IEND tRNS gAMA cHRM sRGB sBIT bKGD'.split(' '));

/** Does not re-encode, so small print stays readable. Other documents are unchanged; a damaged image gives null. */
export function withoutMetadata(mediaType: EvidenceInput['mediaType'], bytes: Uint8Array): Uint8Array | null {
  if (mediaType === 'image/jpeg') return cleanJpeg(bytes);
  return mediaType === 'image/png' ? cleanPng(bytes) : bytes;
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

function cleanPng(bytes: Uint8Array): Uint8Array | null {
  const view = viewOf(bytes);
  const parts = [bytes.subarray(0, 8)];
  let at = 8;
  while (at + 12 <= bytes.length) {
    const end = at + 12 + view.getUint32(at);
    if (end > bytes.length) return null;
    const type = ASCII.decode(bytes.subarray(at + 4, at + 8));
    if (DRAWN.has(type)) parts.push(bytes.subarray(at, end));
    if (type === 'IEND') return joined(parts);
    at = end;
  }
  return null;
}

/** Markers of ISO/IEC 10918-1, table B.1. */
const [START_OF_SCAN, END, COMMENT, APP0, EXIF, ADOBE] = [0xda, 0xd9, 0xfe, 0xe0, 0xe1, 0xee] as const;

/** Keeps the JFIF and Adobe colour segments. Drops comments and all other application segments. */
const isDrawn = (marker: number): boolean =>
  marker === APP0 || marker === ADOBE || (marker !== COMMENT && (marker < APP0 || marker > 0xef));

function cleanJpeg(bytes: Uint8Array): Uint8Array | null {
  const view = viewOf(bytes);
  const parts: Uint8Array[] = [];
  let turned: Uint8Array = new Uint8Array();
  let hasScan = false;
  let at = 2;
  while (at + 4 <= bytes.length && view.getUint8(at + 1) !== END) {
    const marker = view.getUint8(at + 1);
    // Any number of fill bytes may precede a marker.
    if (marker === 0xff) {
      at += 1;
      continue;
    }
    const end = at + 2 + view.getUint16(at + 2);
    if (view.getUint8(at) !== 0xff || end > bytes.length) return null;
    const segment = bytes.subarray(at, end);
    if (marker === EXIF) turned = orientationOf(segment) ?? turned;
    else if (isDrawn(marker)) parts.push(segment);
    at = end;
    if (marker === START_OF_SCAN) {
      at = endOfScan(bytes, end);
      parts.push(bytes.subarray(end, at));
      hasScan = true;
    }
  }
  // Drops data after the end marker: it is another image or a video, with its own metadata.
  return hasScan ? joined([bytes.subarray(0, 2), turned, ...parts, Uint8Array.of(0xff, END)]) : null;
}

/** Within a scan 0xff is followed by 0x00, or by a restart marker. */
function endOfScan(bytes: Uint8Array, start: number): number {
  for (let at = start; at + 1 < bytes.length; at += 1) {
    const next = bytes[at + 1] ?? 0;
    if (bytes[at] === 0xff && next !== 0 && next !== 0xff && (next < 0xd0 || next > 0xd7)) return at;
  }
  return bytes.length;
}

const ORIENTATION = 0x0112;

/** Keeps the Exif orientation, without which photos from phones would appear sideways. */
function orientationOf(segment: Uint8Array): Uint8Array | null {
  if (ASCII.decode(segment.subarray(4, 10)) !== 'Exif\0\0' || segment.length < 20) return null;
  const tiff = segment.subarray(10);
  const view = viewOf(tiff);
  const isLittle = tiff[0] === 0x49;
  const directory = view.getUint32(4, isLittle);
  if (directory + 2 > tiff.length) return null;
  const count = view.getUint16(directory, isLittle);
  for (let entry = directory + 2; entry < directory + 2 + count * 12 && entry + 12 <= tiff.length; entry += 12) {
    if (view.getUint16(entry, isLittle) === ORIENTATION) return exifWith(view.getUint16(entry + 8, isLittle));
  }
  return null;
}

/** An Exif 2.32 segment with only the orientation field. */
function exifWith(orientation: number): Uint8Array {
  const header = [0xff, EXIF, 0, 34, 0x45, 0x78, 0x69, 0x66, 0, 0, 0x4d, 0x4d, 0, 42, 0, 0, 0, 8];
  const field = [0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation & 0xff, 0, 0];
  return Uint8Array.of(...header, ...field, 0, 0, 0, 0);
}
