/** The ASCII armor of age files, as `age --armor` writes it. The library's decoder needs the whole file in memory. */
import { base64 } from '@scure/base';
import type { Chunks } from './age.js';
import { utf8 } from './bytes.js';
import { CryptoError } from './errors.js';

const BEGIN = utf8('-----BEGIN AGE ENCRYPTED FILE-----');

/** Whether a file is an armored age file, judged by its first 34 bytes or more. */
export function isArmoredAge(start: Uint8Array): boolean {
  return BEGIN.every((byte, at) => byte === start[at]);
}

/**
 * Removes the armor in constant memory. Line ends and lengths are ignored, because mail programs change them, and so is
 * everything from the end marker on: age itself detects a truncated or altered file.
 *
 * @param file - begins as {@link isArmoredAge} requires
 * @throws CryptoError FILE_ALTERED; any error of the input stream
 */
export async function* dearmorAge(file: Chunks): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder();
  let toSkip = BEGIN.length;
  let pending = '';
  for await (const chunk of file) {
    const text = decoder.decode(chunk.subarray(toSkip), { stream: true });
    toSkip = Math.max(0, toSkip - chunk.length);
    const end = text.indexOf('-');
    pending += (end < 0 ? text : text.slice(0, end)).replace(/\s+/g, '');
    const whole = pending.length - (pending.length % 4);
    if (whole > 0) yield decode(pending.slice(0, whole));
    if (end >= 0) return;
    pending = pending.slice(whole);
  }
}

function decode(text: string): Uint8Array {
  try {
    return base64.decode(text);
  } catch {
    throw new CryptoError('FILE_ALTERED', 'file was altered after it was made: use another copy');
  }
}
