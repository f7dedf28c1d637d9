import { describe, expect, it } from '@jest/globals';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { readCards } from './text-input.js';

describe('when cards are read', () => {
  it('reads the UTF-16 that Windows PowerShell writes', async () => {
    const terminal = {
      ...fakeTerminal(),
      readStandardInput: async () => Buffer.from('\ufeffone\r\n\r\n two\r\n', 'utf16le'),
    };
    expect(await readCards(['-'], terminal)).toEqual(['one', 'two']);
  });

  it('joins the lines of a wrapped code, and keeps cards of both forms apart', async () => {
    const cards = await readCards(
      ['-'],
      fakeTerminal('wardkeep-card1qp\nzr\ny9\nwardkeep-card1x8\nwardkeep-card:[]\n'),
    );
    expect(cards).toEqual(['wardkeep-card1qpzry9', 'wardkeep-card1x8', 'wardkeep-card:[]']);
  });

  it('throws FILE_INVALID for an empty file', async () => {
    await expect(readCards(['-'], fakeTerminal('\n'))).rejects.toMatchObject({ code: 'FILE_INVALID' });
  });
});
