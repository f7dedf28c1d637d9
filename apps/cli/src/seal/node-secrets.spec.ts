import { describe, expect, it } from '@jest/globals';
import { NodeError } from '../command/cli-error.js';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { readNodeSecrets, withPassphrase } from './node-secrets.js';

const TYPED = 'neun Reiher über der Mühle';
const UTF16 = Buffer.from(`\ufeff${TYPED}\r\n`, 'utf16le');
const LEGACY = Buffer.from(`${TYPED}\r\n`, 'latin1');
/** How release ef02b19f read a passphrase file. */
const misread = (file: Buffer): string => file.toString('utf8').split(/\r?\n/)[0]!;

/** Unseals a node that has the given passphrase, and returns the warnings. */
async function unseal(file: Buffer, passphrase: string): Promise<string[]> {
  const secrets = await readNodeSecrets(
    '-',
    { ...fakeTerminal(), readStandardInput: async () => Buffer.from(file) },
    '',
    'passphrase',
  );
  const submit = async (text: string): Promise<void> => {
    if (text !== passphrase) throw new NodeError('UNSEAL_REFUSED', 'wrong passphrase or unseal keys');
  };
  const warnings: string[] = [];
  await withPassphrase((await secrets.next(''))!, secrets, submit, (text) => warnings.push(text));
  return warnings;
}

describe("when a node's passphrase comes from a file", () => {
  it('reads UTF-16 as typed', async () => {
    expect(await unseal(UTF16, TYPED)).toEqual([]);
  });

  it.each([
    ['UTF-16', UTF16],
    ['a legacy code page', LEGACY],
  ])(
    'unseals with a passphrase that an earlier release misread from %s, and says to set it again',
    async (_title, file) => {
      expect(await unseal(file, misread(file))).toEqual([expect.stringContaining('Set it again')]);
    },
  );

  it('names the encoding if a file in a legacy code page is wrong', async () => {
    await expect(unseal(LEGACY, TYPED)).rejects.toThrow('not UTF-8');
  });
});

describe('when several unseal keys are pasted at the prompt', () => {
  it('reads each line as one key', async () => {
    const secrets = await readNodeSecrets(undefined, fakeTerminal('', ['one\ntwo']), '', 'unseal-keys');
    expect([await secrets.next(''), await secrets.next(''), await secrets.next('')]).toEqual(['one', 'two', null]);
  });
});

describe('when unseal keys come from a file', () => {
  const [one, two] = ['q', 'p'].map((letter) => `wu1${letter.repeat(59)}`) as [string, string];
  const mistyped = two.replace('wu1', 'wul');

  it.each([
    ['headings and advice', `Key source: a file.\nKey 1: ${one}\n${two}\nNext: verify`, [`Key 1: ${one}`, two]],
    ['JSON', JSON.stringify({ kind: 'file', unsealKeys: [one, two] }), [one, two]],
    ['a key with a wrong start, which the node must refuse', `${one}\n${mistyped}`, [one, mistyped]],
    ['no key, which the node must refuse', 'my passphrase', ['my passphrase']],
  ])('sends the right lines of one with %s', async (_, text, lines) => {
    const secrets = await readNodeSecrets('-', fakeTerminal(text), '', 'unseal-keys');
    for (const line of [...lines, null]) expect(await secrets.next('')).toBe(line);
  });
});
