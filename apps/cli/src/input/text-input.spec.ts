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

  it('throws FILE_INVALID for an empty file', async () => {
    await expect(readCards(['-'], fakeTerminal('\n'))).rejects.toMatchObject({ code: 'FILE_INVALID' });
  });
});
