import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { recoverFromShares } from '@wardkeep/client/emergency';
import { encodeBase64url, fromUtf8 } from '@wardkeep/crypto/internal';
import { openShareFile, SHARE_FILE_FORMAT, type IdentityInput } from '@wardkeep/protocol/internal';
import { gunzipSync } from 'node:zlib';

interface Frozen {
  readonly passphrase: string;
  readonly rootKeyByte: number;
  readonly header: object;
  readonly rows: unknown[];
  readonly file: string;
}

/** What `freeze-share-files.ts` wrote. */
interface FrozenShares {
  readonly identity: IdentityInput;
  readonly memorable: string;
  readonly seed: string;
  /** Files of t guardians, without a passphrase, compressed. */
  readonly shares: readonly string[];
}

const read = (name: string): unknown =>
  JSON.parse(readFileSync(new URL(`./wardkeep/${name}.json`, import.meta.url), 'utf8'));

async function* chunksOf(bytes: Uint8Array) {
  yield Promise.resolve(bytes);
}

const FORMATS = Array.from({ length: SHARE_FILE_FORMAT }, (_, at) => at + 1);

describe('frozen share files of earlier releases', () => {
  it.each(['share-file'])('still open: %s', async (name) => {
    const { passphrase, rootKeyByte, header, rows, file } = read(name) as Frozen;
    const opened = await openShareFile(chunksOf(Buffer.from(file, 'base64')), passphrase);
    expect(opened.header).toEqual(header);
    expect(opened.rootKey.reveal()).toEqual(new Uint8Array(32).fill(rootKeyByte));
    const found = [];
    for await (const { cells } of opened.rows)
      found.push(cells.map((cell) => (cell instanceof Uint8Array ? encodeBase64url(cell) : cell)));
    expect(found).toEqual(rows);
  });

  it.each(FORMATS)('still recover the backed-up secret: format %d', async (format) => {
    const { identity, memorable, seed, shares } = read(`share-files-of-format-${String(format)}`) as FrozenShares;
    const files = shares.map((file, at) => {
      return { name: String(at), file: chunksOf(gunzipSync(Buffer.from(file, 'base64'))), passphrase: null };
    });
    const input = { shares: files, identity, memorable };
    const { backups } = await recoverFromShares(input, Date.UTC(2027, 0, 1));
    expect(backups.map(({ secrets }) => secrets.map(({ bytes }) => fromUtf8(bytes.reveal())))).toEqual([[seed]]);
  });
});
