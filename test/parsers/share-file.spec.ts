// @tier ci
import { describe, expect, it } from '@jest/globals';
import { concatBytes, encryptAge, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { openShareFile, writeShareFile, type ShareFileHeader } from '@wardkeep/protocol/internal';
import { mutatedBytes, outcomesOf } from '@wardkeep/testing';

const PASSPHRASE = 'seven otters';
const HEADER: ShareFileHeader = {
  wardkeep: 'share-file',
  format: 1,
  software: '0.1.0',
  schema: '20260101000000_initial',
  createdAt: 5,
  guardian: 'Änna',
  place: null,
  backups: 1,
};
const ROWS = [
  ['a', 1, Uint8Array.of(0, 255, 10)],
  ['b', 2, null],
];

async function* streamOf<T>(...items: readonly T[]): AsyncGenerator<T> {
  for (const item of items) yield Promise.resolve(item);
}

async function gather(chunks: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return concatBytes(...all);
}

const columns = { id: 'text', epoch: 'integer', sealed: 'blob?' } as const;
const rootKey = SecretBytes.from(new Uint8Array(32).fill(7));
const plain = await gather(writeShareFile(HEADER, rootKey, [{ table: 'parts', columns, pages: streamOf(ROWS) }]));
const encrypt = (bytes: Uint8Array): Promise<Uint8Array> => gather(encryptAge(streamOf(bytes), PASSPHRASE, 1));

async function read(file: Uint8Array): Promise<string> {
  const opened = await openShareFile(streamOf(file.subarray(0, 9), file.subarray(9)), PASSPHRASE);
  const rows = [];
  for await (const { cells } of opened.rows) rows.push(cells);
  expect([opened.header, opened.rootKey.equals(rootKey), rows]).toEqual([HEADER, true, ROWS]);
  return 'read';
}

function armour(file: Uint8Array): Uint8Array {
  const lines = Buffer.from(file)
    .toString('base64')
    .replace(/.{1,64}/g, '$&\n');
  return utf8(`-----BEGIN AGE ENCRYPTED FILE-----\n${lines}-----END AGE ENCRYPTED FILE-----\n`);
}

describe('the share file parser gives the original content or a coded error', () => {
  const DAMAGED = ['SHARE_FILE_ALTERED', 'SHARE_FILE_TRUNCATED', 'read'];

  it('for a damaged plain file', async () => {
    expect(await outcomesOf(mutatedBytes(plain), read)).toEqual(
      expect.arrayContaining([...DAMAGED, 'SHARE_FILE_UNKNOWN']),
    );
  });

  it('for damaged content that was encrypted afterwards', async () => {
    const outcomes = await outcomesOf(mutatedBytes(plain), async (bytes) => read(await encrypt(bytes)), 100);
    expect(outcomes).toEqual(expect.arrayContaining(DAMAGED));
  });

  it.each([
    ['binary', (file: Uint8Array) => file],
    ['armoured', armour],
  ])('for a damaged %s age file', async (_, wrap) => {
    const file = await encrypt(plain);
    // The work factor stays intact, because a higher one is valid and takes seconds.
    const intact = wrap(file).indexOf(0x0a, 45) + 1;
    const start = wrap(file).subarray(0, intact);
    const outcomes = await outcomesOf(
      mutatedBytes(wrap(file).subarray(intact)),
      (rest) => read(concatBytes(start, rest)),
      150,
    );
    expect(outcomes).toEqual(expect.arrayContaining(['SHARE_FILE_TRUNCATED', 'read']));
  });

  it('for an unterminated line, of which it reads a bounded amount', async () => {
    const mebibyte = new Uint8Array(1024 * 1024).fill(0x41);
    let sent = 0;
    async function* endless(): AsyncGenerator<Uint8Array> {
      yield Promise.resolve(plain.subarray(0, 40));
      for (; sent < 200; sent += 1) yield mebibyte;
    }
    await expect(openShareFile(endless(), null)).rejects.toThrowCode('SHARE_FILE_ALTERED');
    expect(sent).toBeLessThanOrEqual(65);
  });
});
