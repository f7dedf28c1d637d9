import { describe, expect, it } from '@jest/globals';
import { tmpdir } from 'node:os';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { readCards, readText } from './text-input.js';

describe('when a file cannot be read', () => {
  it.each(['legal winner thank year', '1. legal 2. winner', 'fed11qgqpkxthwden5', 'x'.repeat(300), 'born 1/2/1980'])(
    'does not repeat a secret that was given as its name: %s',
    async (secret) => {
      await expect(readText(secret, fakeTerminal(), 'wallet')).rejects.toThrow(/^cannot read wallet file: [a-z ]+$/);
    },
  );

  it.each(['/nowhere/wallet.txt', tmpdir()])('names the path %s', async (path) => {
    await expect(readText(path, fakeTerminal(), 'wallet')).rejects.toThrow(`cannot read wallet file ${path}: `);
  });
});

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
