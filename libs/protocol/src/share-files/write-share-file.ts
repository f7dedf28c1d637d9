/** Writes share files as JSON Lines, so that `age -d` and any JSON tool can read them. */
import { encodeBase64url, runningSha256, utf8, type SecretBytes } from '@wardkeep/crypto/internal';
import type { ShareFileHeader } from './header.js';

/** A database value. */
export type ShareCell = string | number | Uint8Array | null;

/** A table to write, with its rows in pages of any size. */
export interface ShareTable {
  readonly table: string;
  /** Column types by name, in cell order. */
  readonly columns: Readonly<Record<string, string>>;
  readonly pages: AsyncIterable<readonly (readonly ShareCell[])[]>;
}

const PIECE_CHARACTERS = 64 * 1024;
const written = (cell: ShareCell): string | number | null =>
  cell instanceof Uint8Array ? encodeBase64url(cell) : cell;

/**
 * Writes a share file in constant memory.
 *
 * @param rootKey - the key from which all encrypted cells can be decrypted
 * @param tables - in restore order: a row follows the rows that it references
 * @returns the unencrypted bytes; encrypt them immediately
 */
export async function* writeShareFile(
  header: ShareFileHeader,
  rootKey: SecretBytes,
  tables: Iterable<ShareTable>,
): AsyncGenerator<Uint8Array> {
  const digest = runningSha256();
  const hashed = (lines: readonly string[]): Uint8Array => {
    const bytes = utf8(lines.join(''));
    digest.update(bytes);
    return bytes;
  };
  yield hashed([lineOf(header), lineOf({ rootKey: encodeBase64url(rootKey.reveal()) })]);
  let rows = 0;
  for (const { table, columns, pages } of tables) {
    let lines = [lineOf({ table, columns })];
    let size = 0;
    for await (const page of pages) {
      for (const row of page) {
        const line = lineOf(row.map(written));
        lines.push(line);
        size += line.length;
        rows++;
        if (size < PIECE_CHARACTERS) continue;
        yield hashed(lines);
        [lines, size] = [[], 0];
      }
    }
    yield hashed(lines);
  }
  yield utf8(lineOf({ rows, digest: encodeBase64url(digest.digest()) }));
}

const lineOf = (value: unknown): string => `${JSON.stringify(value)}\n`;
