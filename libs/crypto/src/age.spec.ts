// @tier ci
import { describe, expect, it } from '@jest/globals';
import { Decrypter, Encrypter } from 'age-encryption';
import { decryptAge, encryptAge, isAgeFile } from './age.js';
import { concatBytes, utf8, type Bytes } from './bytes.js';

const PASSPHRASE = 'correct horse battery staple';
/** The cheapest scrypt work factor that the format allows; no test depends on it. */
const MIN_WORK_FACTOR = 1;

async function* piecesOf(bytes: Uint8Array, size = 50_000): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield Promise.resolve(bytes.subarray(at, at + size));
}
async function gather(chunks: AsyncIterable<Uint8Array>): Promise<Bytes> {
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(chunk);
  return concatBytes(...parts);
}
const encrypt = (plain: Uint8Array): Promise<Bytes> => gather(encryptAge(piecesOf(plain), PASSPHRASE, MIN_WORK_FACTOR));
const decrypt = (file: Uint8Array, passphrase = PASSPHRASE): Promise<Bytes> =>
  gather(decryptAge(piecesOf(file), passphrase));
const patterned = (length: number): Uint8Array => Uint8Array.from({ length }, (_, at) => (at * 31) % 251);

describe('age files', () => {
  it.each([0, 1, 65_536, 200_000])('round-trips %d bytes', async (length) => {
    const plain = patterned(length);
    const file = await encrypt(plain);
    expect(isAgeFile(file)).toBe(true);
    expect(await decrypt(file)).toEqual(Uint8Array.from(plain));
  });

  it('reads and writes the same files as the library with its own scrypt', async () => {
    const [passphrase, plain] = ['contraseña 🔑\n', utf8('x')];
    const [encrypter, decrypter] = [new Encrypter(), new Decrypter()];
    encrypter.setPassphrase(passphrase);
    encrypter.setScryptWorkFactor(4);
    decrypter.addPassphrase(passphrase);
    const theirs = await encrypter.encrypt(plain);
    expect(await gather(decryptAge(piecesOf(theirs), ['another', passphrase]))).toEqual(plain);
    expect(await decrypter.decrypt(await gather(encryptAge(piecesOf(plain), passphrase, 4)))).toEqual(plain);
  });

  it.each([
    ['a work factor above 20', / 1\n/, ' 21\n'],
    ['a work factor with a leading zero', / 1\n/, ' 01\n'],
    ['a further argument', / 1\n/, ' 1 1\n'],
    ['a short salt', /scrypt \S+/, 'scrypt AAAA'],
    ['a short body', / 1\n\S+/, ' 1\nAAAA'],
    ['a second recipient', /\n--- /, '\n-> other\nAAAA\n--- '],
  ])('throws FILE_MALFORMED for %s', async (_, pattern, replacement) => {
    // Several pieces long, because the library reports a short body like a header that the file's end cuts off.
    const original = Array.from(await encrypt(patterned(200_000)), (byte) => String.fromCharCode(byte)).join('');
    const text = original.replace(pattern, replacement);
    const file = Uint8Array.from(text, (character) => character.charCodeAt(0));
    await expect(decrypt(file)).rejects.toMatchObject({ code: 'FILE_MALFORMED' });
  });

  it('throws PASSPHRASE_WRONG for a wrong passphrase', async () => {
    await expect(decrypt(await encrypt(utf8('x')), 'another')).rejects.toMatchObject({ code: 'PASSPHRASE_WRONG' });
  });

  it('throws FILE_MALFORMED for input that is not an age file', async () => {
    expect(isAgeFile(utf8('age-encryption.org/v2\n'))).toBe(false);
    await expect(decrypt(utf8('{"not":"age"}\n'))).rejects.toMatchObject({ code: 'FILE_MALFORMED' });
  });

  it('throws FILE_ALTERED for an altered body or header MAC, and FILE_TRUNCATED for truncation', async () => {
    const file = await encrypt(patterned(500_000));
    const altered = Uint8Array.from(file);
    altered[100_000]! ^= 1;
    await expect(decrypt(altered)).rejects.toMatchObject({ code: 'FILE_ALTERED' });
    const header = new TextDecoder('latin1').decode(file.subarray(0, 200));
    const forged = Uint8Array.from(file);
    const mac = header.indexOf('\n--- ') + 5;
    forged[mac] = header[mac] === 'A' ? 66 : 65;
    await expect(decrypt(forged)).rejects.toMatchObject({ code: 'FILE_ALTERED' });
    for (const missing of [1, 40_000, 300_000, file.length - mac + 3, file.length - 40]) {
      const code = { code: 'FILE_TRUNCATED' };
      await expect(decrypt(file.subarray(0, file.length - missing))).rejects.toMatchObject(code);
    }
  });

  it('propagates read errors, and closes the source when the consumer stops early', async () => {
    const file = await encrypt(patterned(500_000));
    let isEnded: boolean;
    async function* failingSource(): AsyncGenerator<Uint8Array> {
      try {
        yield* piecesOf(file.subarray(0, 200_000));
        throw new Error('disk fails');
      } finally {
        isEnded = true;
      }
    }
    await expect(gather(decryptAge(failingSource(), PASSPHRASE))).rejects.toThrow('disk fails');
    isEnded = false;
    for await (const chunk of decryptAge(failingSource(), PASSPHRASE)) {
      expect(chunk.length).toBeGreaterThan(0);
      break;
    }
    expect(isEnded).toBe(true);
  });
});
