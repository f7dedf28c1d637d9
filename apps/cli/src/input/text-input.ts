import { isCardCode, isProtocolError, parseTextFile, visibleLines } from '@wardkeep/protocol/internal';
import { parseJsonFile } from '@wardkeep/protocol/internal/json-file';
import type { z } from 'zod';
import { CliError } from '../command/cli-error.js';
import type { Terminal } from '../terminal/terminal.js';
import { readInput } from './read-input.js';

/**
 * Reads a file with one of the protocol's readers, and wipes its bytes.
 *
 * @param file - path, or `-` for standard input
 * @param what - names the file in errors
 * @throws CliError FILE_UNREADABLE, FILE_INVALID
 */
export async function readWith<T>(
  file: string,
  terminal: Terminal,
  what: string,
  parse: (bytes: Buffer, name: string) => T,
): Promise<T> {
  const bytes = await readInput(file, terminal, what);
  try {
    return parse(bytes, `${what} file`);
  } catch (cause) {
    throw isProtocolError(cause) ? new CliError('FILE_INVALID', cause.message, { cause }) : cause;
  } finally {
    bytes.fill(0);
  }
}

/** Reads a plain text file, with the errors of {@link readWith}. */
export const readText = (file: string, terminal: Terminal, what: string): Promise<string> =>
  readWith(file, terminal, what, parseTextFile);

/** Reads and validates a JSON file, with the errors of {@link readWith}. They name the line and the key. */
export const readJson = <T>(file: string, terminal: Terminal, what: string, schema: z.ZodType<T>): Promise<T> =>
  readWith(file, terminal, what, (bytes, name) => parseJsonFile(bytes, schema, name));

/** Joins the lines into which a mail program has broken a card's code. */
function unwrapCodes(lines: readonly string[]): string[] {
  const cards: string[] = [];
  for (const line of lines) {
    const last = cards.at(-1) ?? '';
    if (isCardCode(last) && /^[a-z\d]+$/i.test(line)) cards[cards.length - 1] = last + line;
    else cards.push(line);
  }
  return cards;
}

/** Reads guardians' cards, one per line, with the errors of {@link readWith}. */
export async function readCards(files: readonly string[], terminal: Terminal): Promise<string[]> {
  const cards: string[] = [];
  for (const file of files) {
    const lines = visibleLines(await readText(file, terminal, 'card'));
    // A failed copy must not silently leave a guardian out.
    if (lines.length === 0) throw new CliError('FILE_INVALID', `card file ${file} is empty`);
    cards.push(...unwrapCodes(lines.map((line) => line.trim())));
  }
  return cards;
}
