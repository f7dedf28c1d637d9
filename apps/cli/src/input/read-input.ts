import { existsSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { consumeBytes, SecretBytes } from '@wardkeep/crypto/internal';
import { LIMITS, maxSecretBytes } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { type Terminal, readUpTo } from '../terminal/terminal.js';
import { toFileError } from './file-error.js';

/** The largest payload plus a margin. */
const MAX_INPUT_BYTES = 17 * 1024 * 1024;

/** People also pass the secret itself in place of its file, and an error must not repeat it. */
const isSurelyPath = (file: string): boolean => existsSync(file) || /\S\.[a-z]{2,8}$/i.test(file);

/**
 * Reads a file, or standard input for `-`.
 *
 * @param what - names the file in errors
 * @param limit - the limit to name for a file too large to read. The library enforces it on smaller ones.
 * @throws CliError FILE_UNREADABLE; FILE_INVALID if it is too large
 */
export async function readInput(
  file: string,
  terminal: Terminal,
  what: string,
  limit = MAX_INPUT_BYTES,
): Promise<Buffer> {
  const bytes =
    file === '-'
      ? await terminal.readStandardInput(MAX_INPUT_BYTES)
      : await readFile(file).catch((cause: unknown) => {
          throw toFileError(cause, `cannot read ${what} file${isSurelyPath(file) ? ` ${file}` : ''}`) ?? cause;
        });
  if (bytes.length > MAX_INPUT_BYTES) {
    bytes.fill(0);
    throw new CliError('FILE_INVALID', `${what} file must be at most ${String(limit)} bytes`);
  }
  return bytes;
}

async function readFile(path: string): Promise<Buffer> {
  const file = await open(path);
  try {
    const found = await file.stat();
    // Only a pipe or a device needs reading in chunks, which are a second copy.
    if (found.isFile() && found.size > 0 && found.size <= MAX_INPUT_BYTES) return await file.readFile();
    return await readUpTo(file.createReadStream({ autoClose: false }), MAX_INPUT_BYTES);
  } finally {
    await file.close();
  }
}

/** @throws CliError USAGE if more than one file is `-` */
export function requireOneStandardInput(...files: (string | undefined)[]): void {
  if (files.filter((file) => file === '-').length > 1) {
    throw new CliError('USAGE', 'only one file can be - (standard input)');
  }
}

/**
 * Reads a secret's bytes unchanged.
 *
 * @throws CliError as {@link readInput}; FILE_INVALID if it is empty
 */
export async function readSecretFile(file: string, terminal: Terminal): Promise<SecretBytes> {
  const bytes = await readInput(file, terminal, 'secret', maxSecretBytes(LIMITS.payloadBytes));
  if (bytes.length === 0) throw new CliError('FILE_INVALID', 'secret file must not be empty');
  return consumeBytes(bytes, (read) => SecretBytes.from(read));
}
