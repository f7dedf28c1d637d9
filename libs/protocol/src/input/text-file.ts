/** Decodes text files as editors save them. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { ProtocolError } from '../errors.js';

/** The one explanation for text in any other encoding. It follows the name of the file or field. */
export const WRONG_ENCODING = 'is not UTF-8 text: save it as plain text, with the encoding UTF-8';

/** How documents begin that are valid UTF-8. Their markup must not become a passphrase. */
const DOCUMENT_STARTS: readonly (readonly [start: string, format: string])[] = [
  ['{\\rtf', 'rich text (RTF)'],
  ['<!doctype html', 'a web page'],
  ['<html', 'a web page'],
  ['<?xml', 'an XML document'],
  ['%pdf-', 'a PDF document'],
];

/** Returns the format of text that is really a document's markup, such as "rich text (RTF)"; null for plain text. */
export function findDocumentFormat(text: string): string | null {
  const start = text.trimStart().slice(0, 16).toLowerCase();
  return DOCUMENT_STARTS.find(([known]) => start.startsWith(known))?.[1] ?? null;
}

/** The encoding that a file's byte order mark names. UTF-8 if it has none. */
export const encodingOf = (bytes: Uint8Array): string => getBOMEncoding(bytes) ?? 'utf-8';

/** Decodes any bytes in order to search them: what is not text becomes U+FFFD. Never store the result or derive a key from it. */
export const skimText = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes);

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell and Notepad's "Unicode" write. Legacy code
 * pages are never guessed.
 *
 * @returns the text without its byte order mark; null for any other encoding
 */
export function findText(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/**
 * Decodes a plain text file like {@link findText}, and rejects documents and binary data.
 *
 * @param what - names the file in the error, as in "policy file"
 * @throws ProtocolError TEXT_INVALID, which never quotes the file
 */
export function parseTextFile(bytes: Uint8Array, what: string): string {
  const text = findText(bytes);
  if (text === null || text.includes('\0')) throw new ProtocolError('TEXT_INVALID', `${what} ${WRONG_ENCODING}`);
  const format = findDocumentFormat(text);
  if (format !== null) throw new ProtocolError('TEXT_INVALID', `${what} is ${format}: save it as plain text`);
  return text;
}

/** Splits text at any kind of line end, and drops the lines that show nothing. */
export function visibleLines(text: string): string[] {
  return text.split(/[\n\r\u0085\u2028\u2029]/).filter((line) => /[^\s\p{Default_Ignorable_Code_Point}]/u.test(line));
}
