import { describe, expect, it } from '@jest/globals';
import { decodeText } from './decode-text.js';

describe('when a text file is decoded', () => {
  const MARKED = '\uFEFFZürich';

  it.each([
    ['UTF-8', Buffer.from('Zürich')],
    ['UTF-8 with a byte order mark', Buffer.from(MARKED)],
    ['UTF-16 LE', Buffer.from(MARKED, 'utf16le')],
    ['UTF-16 BE', Buffer.from(MARKED, 'utf16le').swap16()],
  ])('reads %s', (_title, bytes) => {
    expect(decodeText(bytes, 'memorable')).toBe('Zürich');
  });

  it('throws FILE_INVALID instead of guessing a legacy code page', () => {
    expect(() => decodeText(Buffer.from('Zürich', 'latin1'), 'memorable')).toThrow(
      expect.objectContaining({ code: 'FILE_INVALID' }),
    );
  });
});
