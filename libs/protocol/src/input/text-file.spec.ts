import { describe, expect, it } from '@jest/globals';
import { escapeControls } from './control-characters.js';
import { isStrayFile } from './stray-files.js';
import { parseTextFile, visibleLines } from './text-file.js';

describe('when a text file is decoded', () => {
  const MARKED = '\uFEFFZürich';

  it.each([
    ['UTF-8', Buffer.from('Zürich')],
    ['UTF-8 with a byte order mark', Buffer.from(MARKED)],
    ['UTF-16 LE', Buffer.from(MARKED, 'utf16le')],
    ['UTF-16 BE', Buffer.from(MARKED, 'utf16le').swap16()],
  ])('reads %s', (_title, bytes) => {
    expect(parseTextFile(bytes, 'file')).toBe('Zürich');
  });

  it.each([
    ['a legacy code page', Buffer.from('Zürich', 'latin1')],
    ['UTF-16 without a byte order mark', Buffer.from('Zurich', 'utf16le')],
    ['UTF-16 that is cut short', Buffer.from(MARKED, 'utf16le').subarray(0, -1)],
    ['UTF-32', Buffer.from('fffe00005a000000', 'hex')],
    ['.docx', Buffer.from('504b0304ff', 'hex')],
    ['.doc', Buffer.from('d0cf11e0a1b11ae1', 'hex')],
  ])('gives the one message about encodings for %s', (_title, bytes) => {
    const message = 'file is not UTF-8 text: save it as plain text, with the encoding UTF-8';
    expect(() => parseTextFile(bytes, 'file')).toThrow(expect.objectContaining({ code: 'TEXT_INVALID', message }));
  });

  it.each([
    ['RTF', Buffer.from('{\\rtf1\\ansi Zurich}'), 'rich text (RTF): save it as plain text'],
    ['HTML', Buffer.from('\uFEFF\n<!DOCTYPE HTML><p>Zurich'), 'a web page: save it as plain text'],
  ])('throws TEXT_INVALID for %s', (_title, bytes, cause) => {
    expect(() => parseTextFile(bytes, 'file')).toThrow(
      expect.objectContaining({ code: 'TEXT_INVALID', message: expect.stringContaining(cause) }),
    );
  });

  it('splits at every kind of line ending, and drops visually blank lines', () => {
    expect(visibleLines('a\r\nb\rc\u2028d\n \u200b\n\n')).toEqual(['a', 'b', 'c', 'd']);
  });
});

describe('when a folder is read', () => {
  it.each([
    '.DS_Store',
    '._fr.json',
    '.#fr.json',
    'assets/Thumbs.db',
    'desktop.ini',
    'lost+found/12',
    '__MACOSX/fr.json',
    'fr.json~',
    '#fr.json#',
    '~$fr.json',
    'index.html.bak',
  ])('skips %s', (path) => {
    expect(isStrayFile(path)).toBe(true);
  });

  it.each(['fr.json', 'assets/main~x.js', '.well-known/security.txt'])('keeps %s', (path) => {
    expect(isStrayFile(path)).toBe(false);
  });
});

describe('when text goes to a terminal', () => {
  it('escapes C0, C1 and direction controls, and keeps line feeds and every script', () => {
    expect(escapeControls('\u001b[31m\r\u009b\u007f\u202e\u2066 ü שלום\n')).toBe(
      '\\u001b[31m\\u000d\\u009b\\u007f\\u202e\\u2066 ü שלום\n',
    );
  });

  it('does not change what JSON text parses to', () => {
    const value = { name: '\\\u009b\u202e\u001b' };
    expect(JSON.parse(escapeControls(JSON.stringify(value)))).toEqual(value);
  });
});
