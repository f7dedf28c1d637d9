import { describe, expect, it } from '@jest/globals';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { readMemorable, readNewPassphrase, readPassphrase } from './ask-secret.js';

const RTF = '{\\rtf1\\ansi the red canoe}';

describe('when memorable information comes as markup', () => {
  it('throws FILE_INVALID for a new backup', async () => {
    await expect(readMemorable('-', fakeTerminal(RTF), { isNew: true })).rejects.toMatchObject({
      code: 'FILE_INVALID',
      message: 'memorable file is rich text (RTF): save it as plain text',
    });
  });

  it('warns but accepts it for an existing backup, which may have been made with it', async () => {
    const terminal = fakeTerminal(RTF);
    expect(await readMemorable('-', terminal, { isNew: false })).toBe(RTF);
    expect(terminal.said.err).toContain('save it as plain text');
  });

  it('lets the user cancel before it costs a guess', async () => {
    const reading = readMemorable('-', fakeTerminal(RTF, ['']), { isNew: false });
    await expect(reading).rejects.toMatchObject({ code: 'NOT_CONFIRMED' });
  });
});

describe('when a new secret contains a line break or an undecodable character', () => {
  it.each([
    ['FILE_INVALID', '-'],
    ['USAGE', undefined],
  ])('throws %s', async (code, file) => {
    const entering = (text: string) => fakeTerminal(text, [text, text]);
    await expect(readNewPassphrase(file, entering('two\nlines'), 'passphrase')).rejects.toMatchObject({ code });
    await expect(readMemorable(file, entering('M\ufffdwen'), { isNew: true })).rejects.toMatchObject({ code });
  });
});

describe('when a pipe has turned letters into question marks', () => {
  it.each(['????? ?????? ???? ?????\r\n', 'boat ???, 1984', '?????????1984'])(
    'refuses %j for a new secret, with the cause',
    async (text) => {
      const refusal = { code: 'FILE_INVALID', message: expect.stringContaining('PowerShell 5') };
      await expect(readMemorable('-', fakeTerminal(text), { isNew: true })).rejects.toMatchObject(refusal);
      await expect(readNewPassphrase('-', fakeTerminal(text), 'passphrase')).rejects.toMatchObject(refusal);
    },
  );

  it.each([
    ['el a?o del barco', true],
    ['????? ??????', false],
  ])('warns about %j, which may be meant or already in use', async (text, isNew) => {
    const terminal = fakeTerminal(text);
    expect(await readMemorable('-', terminal, { isNew })).toBe(text);
    expect(terminal.said.err).toContain('PowerShell 5');
  });

  it('accepts question marks beside letters that survived the pipe', async () => {
    const terminal = fakeTerminal('где лодка ?????');
    expect(await readMemorable('-', terminal, { isNew: true })).toBe('где лодка ?????');
    expect(terminal.said.err).not.toContain('Warning');
  });
});

describe('when a new passphrase is read', () => {
  it.each([
    ['-', expect.stringContaining('once by typing')],
    [undefined, expect.not.stringContaining('typing')],
  ])('advises testing it only if it was not typed (file %s)', async (file, advice) => {
    const terminal = fakeTerminal('Grüße aus Köln', ['Grüße aus Köln', 'Grüße aus Köln']);
    expect(await readNewPassphrase(file, terminal, 'passphrase')).toBe('Grüße aus Köln');
    expect(terminal.said.err).toEqual(advice);
  });
});

it.each([
  ['memorable', 'wardkeep rehearse'],
  ['phrase', 'wardkeep test-phrase'],
] as const)('names the command that tests a new %s file by typing', async (what, command) => {
  const terminal = fakeTerminal('Grüße aus Köln');
  await readMemorable('-', terminal, { isNew: true, what });
  expect(terminal.said.err).toContain(`once by typing it (${command})`);
});

describe('when a passphrase file ends in a blank line', () => {
  it.each([
    ['passphrase', ' otter\r\n'],
    ['vault-password', ' otter'],
  ] as const)('reads an existing %s as %j', async (...[what, text]) => {
    expect(await readPassphrase('-', fakeTerminal(' otter\r\n\r\n'), what)).toBe(text);
  });
});
