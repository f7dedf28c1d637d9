// @tier ci
import { describe, expect, it } from '@jest/globals';
import { ENGLISH_MNEMONICS, otherMnemonicLists, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { canonicalSecret, checkSecret } from './check-secret.js';
import { hasMoneroCheckWord } from './checksums.js';
import { checkSeedPhrase } from './seed-phrase.js';
import { mayHoldShiftedSeed } from './shifted-seed.js';

const check = (text: string, kind = 'file') => checkSecret({ kind, bytes: utf8(text) });
/** Appends a word that gives each of the beginnings a right checksum, to the first of them. */
function complete(...starts: string[][]): string[] {
  const last = ENGLISH_MNEMONICS.words.find((word) =>
    starts.every((start) => ENGLISH_MNEMONICS.isMnemonic([...start, word])),
  );
  return [...starts[0]!, last!];
}
const TEN = 'legal winner thank year wave sausage worth useful legal winner'.split(' ');
/** Another wallet: the word "seed" and the first eleven words of WORDS. */
const SHIFTED = complete(['seed', ...TEN]);
const WORDS = complete(SHIFTED.slice(1));
const SEED = WORDS.join(' ');
const numbered = (locale: string) => WORDS.map((word, at) => `${(at + 1).toLocaleString(locale)}. ${word}`).join('\n');

describe('a seed with text before it', () => {
  it.each([
    ['Seed:', ` ${SEED}`],
    ['SEED=', `"${SEED}"`],
    ['Seed', `\r\n\r\n${SEED}`],
    ['# Seed phrase', `\n${SEED}`],
    ['Seed phrase', ` - ${SEED}`],
    ['Seed phrase', `\n${WORDS.join('\n')}`],
    ['Recovery phrase (12 words):', `\n${numbered('en')}`],
    ['Seed', `\n${numbered('fa')}`],
    ['Ledger:', ` ${SEED}`],
    ['助记词：', SEED],
  ])('leaves out the heading %s in case %#', async (heading, rest) => {
    expect(checkSeedPhrase(heading + rest)).toEqual({ status: 'valid', words: WORDS, heading });
    expect(await check(heading + rest)).toEqual([]);
    expect(await check(heading + rest, 'bip39')).toEqual(['extra-text']);
  });

  it('finds the passphrase and the place of a wrong word after a label', () => {
    expect(checkSeedPhrase(`Seed: ${SEED}\nPassphrase: Otter47`)).toMatchObject({
      words: WORDS,
      passphrase: 'Otter47',
    });
    expect(checkSeedPhrase(`Seed: ${SEED.replace('wave', 'wafe')}`)).toMatchObject({ unknown: [{ place: 5 }] });
  });

  const fifteen = complete([...TEN, 'thank'], ['old', 'family', 'box', ...TEN, 'thank']);
  it.each([
    ['thirteen words in a row', `Seed ${SEED}`],
    ['thirteen lines', `Seed\n${WORDS.join('\n')}`],
    ['thirteen words and a passphrase', `Seed ${SEED} Otter47`],
    ['a label in place of a missing word', `Seed: ${WORDS.slice(0, -1).join(' ')}`],
    ['a title that makes a longer seed', `Old family box\n${fifteen.join(' ')}`],
    ['the same title above a column', `Old family box\n${fifteen.join('\n')}`],
    ['a passphrase above it', `Otter47\n${SEED}`],
    ['a passphrase in its label', `Seed (password otter): ${SEED}`],
  ])('chooses no reading for %s', async (_, text) => {
    expect(checkSeedPhrase(text).status).toBe('unclear-start');
    expect(await check(text, 'bip39')).toContain('extra-text');
  });

  it.each([' ', '\n', ':', ': ', ', '])('keeps "seed" as a real first word before %j', (separator) => {
    expect(checkSeedPhrase(SHIFTED.join(separator))).toEqual({ status: 'valid', words: SHIFTED });
  });

  it.each(['Seed phrase\n', 'My wallet\nSeed: '])('keeps "seed" as a real first word after %j', (heading) => {
    for (const separator of [' ', '\n'])
      expect(checkSeedPhrase(heading + SHIFTED.join(separator))).toMatchObject({ status: 'valid', words: SHIFTED });
  });

  it('never takes the mistyped first row of a long seed for a heading', () => {
    const rows = `seed phrase legl ${SEED}`.replace(/(\S+ \S+ \S+) /g, '$1\n');
    expect(checkSeedPhrase(rows)).toMatchObject({ unknown: [{ place: 3 }] });
  });

  it('keeps the check value of a text that had one', async () => {
    expect(await canonicalSecret(SHIFTED.join(' ').replace('seed', 'Seed:'))).toBe(SHIFTED.join(' '));
  });
});

it.each([
  [WORDS.at(-1)!, true],
  [`${WORDS.at(-1)!} Otter47`, true],
  ['Otter47', false],
  ['1234', false],
])('mayHoldShiftedSeed with the stored passphrase %s is %s', async (passphrase, expected) => {
  const secret = (kind: string, text: string) => ({ kind, label: kind, bytes: SecretBytes.from(utf8(text)) });
  const secrets = [secret('note', 'hello'), secret('bip39', SHIFTED.join(' ')), secret('bip39-passphrase', passphrase)];
  expect(await mayHoldShiftedSeed(secrets)).toBe(expected);
});

it.each([12, 24])(
  'takes %i Spanish words and their check word for Monero, even if they pass as BIP-39',
  async (count) => {
    const spanish = (await otherMnemonicLists())[0]!;
    const start = spanish.words.slice(100, 99 + count);
    for (const isBip39 of [true, false]) {
      const last = spanish.words.find((word) => spanish.isMnemonic([...start, word]) === isBip39)!;
      const words = [...start, last].map((word) => word.normalize('NFC'));
      const text = [...words, words.find((word) => hasMoneroCheckWord([...words, word], 4))].join(' ');
      expect([await check(text), await check(`Semilla: ${text}`)]).toEqual([['weak-checksum'], ['weak-checksum']]);
    }
  },
);
