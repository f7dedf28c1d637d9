/** Decodes text files as editors save them. */
import { ProtocolError } from '../errors.js';

/** How the files of word processors and browsers begin, read as Latin-1. */
const DOCUMENT_STARTS: readonly (readonly [start: string, format: string])[] = [
  ['{\\rtf', 'rich text (RTF)'],
  ['<!doctype html', 'a web page'],
  ['<html', 'a web page'],
  ['<?xml', 'an XML document'],
  ['%pdf-', 'a PDF document'],
  ['pk\u0003\u0004', 'a word processor document or a zip archive'],
  ['\u00f0\u00ef\u0011\u00e0', 'a word processor document'],
];

/** Returns the format of text that is really a document's markup, such as "rich text (RTF)"; null for plain text. */
export function findDocumentFormat(text: string): string | null {
  const start = text.trimStart().slice(0, 16).toLowerCase();
  return DOCUMENT_STARTS.find(([known]) => start.startsWith(known))?.[1] ?? null;
}

/** The encoding that a file's byte order mark names. UTF-8 if it has none. */
export function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const mark = (bytes[0] ?? 0) * 256 + (bytes[1] ?? 0);
  return mark === 0xff_fe ? 'utf-16le' : mark === 0xfe_ff ? 'utf-16be' : 'utf-8';
}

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
  const format = findDocumentFormat(text ?? String.fromCharCode(...bytes.subarray(0, 16)));
  if (format !== null) throw new ProtocolError('TEXT_INVALID', `${what} is ${format}: save it as plain text`);
  // UTF-16 without a byte order mark, and UTF-32, decode without an error but leave NULs.
  if (text === null || text.includes('\0'))
    throw new ProtocolError('TEXT_INVALID', `${what} is not UTF-8 text: save it again with that encoding`);
  return text;
}

/** Splits text at any kind of line end, and drops the lines that show nothing. */
export function visibleLines(text: string): string[] {
  return text.split(/[\n\r\u0085\u2028\u2029]/).filter((line) => /[^\s\p{Default_Ignorable_Code_Point}]/u.test(line));
}
