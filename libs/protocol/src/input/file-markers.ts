/** Tells from a few markers that a PDF may be locked, or that a PDF or zip archive is cut short. Neither is parsed. */
import { utf8 } from '@wardkeep/crypto/internal';

export type PdfDoubt = 'may-need-password' | 'cut-short';

/** @returns where the marker last ends, of the places that fit; null if there is none */
function findEndOf(bytes: Uint8Array, marker: string, fits = (_next: string) => true): number | null {
  const [first = 0, ...others] = utf8(marker);
  for (let at = bytes.lastIndexOf(first); at > 0; at = bytes.lastIndexOf(first, at - 1)) {
    const end = at + marker.length;
    const isMarker = others.every((byte, offset) => bytes[at + 1 + offset] === byte);
    if (isMarker && fits(String.fromCharCode(...bytes.subarray(end, end + 24)))) return end;
  }
  return null;
}

/**
 * ISO 32000-1, 7.5.5: the trailer, which is never compressed, names any encryption, and `%%EOF` follows the last object.
 * A PDF that only forbids printing or editing is encrypted too, and opens without a password.
 */
export function findPdfDoubts(bytes: Uint8Array): PdfDoubt[] {
  const isLocked = findEndOf(bytes, '/Encrypt', (next) => /^\s*(?:\d+\s+\d+\s+R|<<)/.test(next)) !== null;
  // A PDF that was signed, or prepared for the web, also has the marker in its middle.
  const end = findEndOf(bytes, '%%EOF');
  const isCut = end === null || findEndOf(bytes.subarray(end), ' 0 obj') !== null;
  return [...(isLocked ? (['may-need-password'] as const) : []), ...(isCut ? (['cut-short'] as const) : [])];
}

/** The record that ends an archive has 22 bytes, and a comment of up to 65,535. */
const ZIP_END_BYTES = 22 + 65_535;

/** APPNOTE.TXT, 4.3.16. Word and LibreOffice documents are archives too. */
export function isZipCutShort(bytes: Uint8Array): boolean {
  return findEndOf(bytes.subarray(-ZIP_END_BYTES - 1), 'PK\u0005\u0006') === null;
}
