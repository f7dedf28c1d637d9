import { SecretBytes } from '@wardkeep/crypto/internal';
import type { Readable } from 'node:stream';
import { CliError } from '../command/cli-error.js';

const KEY = Object.freeze({
  interrupt: 3,
  endOfInput: 4,
  backspaceToo: 8,
  newline: 10,
  enter: 13,
  clear: 21,
  escape: 27,
  backspace: 127,
});

/** A line break ends the entry only if nothing follows it this soon. Otherwise it is part of a paste. */
const PASTE_GAP_MS = 60;

/**
 * Reads one entry from a terminal in raw mode. A paste keeps all its lines, separated by line feeds, so that none is
 * lost or left for the shell to run. Cursor keys are ignored.
 *
 * @throws CliError INTERRUPTED
 */
export function readHidden(input: Readable): Promise<SecretBytes> {
  const typed: number[] = [];
  const isEscaped = escapeFilter();
  let previous = 0;
  let timer: NodeJS.Timeout | undefined;
  return new Promise((resolve, reject) => {
    const finish = (isInterrupted = false): void => {
      input.off('data', read);
      while (typed.at(-1) === KEY.newline) typed.pop();
      if (isInterrupted) reject(new CliError('INTERRUPTED', 'interrupted'));
      else resolve(SecretBytes.from(Uint8Array.from(typed)));
      typed.fill(0);
    };
    const read = (bytes: Buffer): void => {
      clearTimeout(timer);
      const end = bytes.findIndex((byte) => byte === KEY.interrupt || byte === KEY.endOfInput);
      for (const byte of bytes.subarray(0, end < 0 ? undefined : end)) {
        if (isEscaped(byte)) continue;
        if (byte !== KEY.newline || previous !== KEY.enter) edit(typed, byte);
        previous = byte;
      }
      if (end >= 0) finish(bytes[end] === KEY.interrupt);
      else if (previous === KEY.enter || previous === KEY.newline) timer = setTimeout(finish, PASTE_GAP_MS);
      bytes.fill(0);
    };
    input.on('data', read);
  });
}

function edit(typed: number[], byte: number): void {
  if (byte === KEY.clear) typed.fill(0).length = 0;
  else if (byte === KEY.backspace || byte === KEY.backspaceToo) {
    // A UTF-8 character is a lead byte and its 10xxxxxx continuation bytes.
    while (((typed.at(-1) ?? 0) & 0xc0) === 0x80) typed.pop();
    typed.pop();
  } else typed.push(byte === KEY.enter ? KEY.newline : byte);
}

/** Returns a test for the bytes of escape sequences (ECMA-48), which cursor keys and bracketed pastes send. */
function escapeFilter(): (byte: number) => boolean {
  let state: 'text' | 'escape' | 'sequence' = 'text';
  return (byte) => {
    if (byte === KEY.escape) state = 'escape';
    else if (state === 'escape' && '[O'.includes(String.fromCharCode(byte))) state = 'sequence';
    else if (state === 'sequence' && byte >= 0x20) state = byte >= 0x40 ? 'text' : state;
    else {
      state = 'text';
      return false;
    }
    return true;
  };
}
