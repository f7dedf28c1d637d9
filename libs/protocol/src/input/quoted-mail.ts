/** Undoes the quoting of a mail that was answered or forwarded. */
import { visibleLines } from './text-file.js';

const QUOTE_MARKS = /^[^\S\r\n]*(?:> ?)+/gm;

/** Removes the `>` marks that begin any line. Use it only to search a text, because a secret may begin with `>`. */
export const withoutQuoteMarks = (text: string): string => text.replace(QUOTE_MARKS, '');

/** Removes the `>` marks that all lines share. A further `>` stays, because it may begin a passphrase. */
export function unquote(text: string): string {
  const depthOf = (line: string): number => (line.match(QUOTE_MARKS)?.[0] ?? '').split('>').length - 1;
  const [depth = 0] = visibleLines(text)
    .map(depthOf)
    .toSorted((a, b) => a - b);
  return depth === 0 ? text : text.replace(new RegExp(`^[^\\S\\r\\n]*(?:> ?){${String(depth)}}`, 'gm'), '');
}
