import { describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { asText, fileNameOf, hasHiddenSpace, seedWordsOf } from './secret-display.js';

const secret = (kind: string, label: string, bytes: Uint8Array = utf8('text')) => ({
  kind,
  label,
  bytes: SecretBytes.from(bytes),
});
const SEED = `${'abandon '.repeat(11)}about`;

describe('a recovered secret', () => {
  it.each([
    ['file', 'wallet.dat', 'wallet.dat'],
    ['file', 'keyfile', 'keyfile'],
    ['will', 'will.pdf', 'will.pdf'],
    ['will', 'archive.7z', 'archive.7z'],
    ['note', 'My note', 'My note.txt'],
    ['note', 'Wallet 2.0', 'Wallet 2.0.txt'],
  ])('of kind %s labelled %s is saved as %s', (kind, label, name) => {
    expect(fileNameOf(secret(kind, label))).toBe(name);
  });

  it('is not saved as text if it is binary', () => {
    expect(fileNameOf(secret('will', 'scan', Uint8Array.of(0xff, 0xd8)))).toBe('scan');
  });

  it('keeps a leading byte order mark', () => {
    expect(asText(secret('note', 'n', utf8('\ufeffa')))).toBe('\ufeffa');
  });

  it('is shown as numbered words only if it is nothing but a seed', () => {
    expect(seedWordsOf('bip39', `${SEED}\n`)).toHaveLength(12);
    for (const text of [`${SEED}\npassphrase`, `${SEED} passphrase`, `${SEED}1`])
      expect(seedWordsOf('bip39', text)).toBeNull();
    expect(seedWordsOf('seed', SEED)).toBeNull();
  });

  it('is flagged for spaces that a reader would miss', () => {
    expect([' a', 'a ', 'a  b', 'a\u00a0b', 'a b'].map(hasHiddenSpace)).toEqual([true, true, true, true, false]);
  });
});
