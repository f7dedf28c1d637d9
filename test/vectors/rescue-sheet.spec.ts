import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { describe, expect, it } from '@jest/globals';
import { ageRecipientOf, encodeBase64url, SecretBytes } from '@wardkeep/crypto/internal';
import {
  encodeRescueSheet,
  openShareFile,
  parseRescueSheet,
  printedRescueSheet,
  rootKeyFingerprint,
  unwrapShareFileKey,
} from '@wardkeep/protocol/internal';

const read = (name: string) => JSON.parse(readFileSync(new URL(`./wardkeep/${name}.json`, import.meta.url), 'utf8'));
const [frozen, content] = [read('rescue-sheet'), read('share-file')];

describe('the frozen rescue sheet of format 1', () => {
  const sheet = parseRescueSheet(frozen.sheet);

  it('is encoded and printed as before', () => {
    expect([...sheet.identity.reveal()]).toEqual([...Array(32).keys()]);
    expect(encodeRescueSheet(sheet)).toBe(frozen.sheet);
    expect(Object.values(printedRescueSheet(sheet)).map((groups) => groups.join(' '))).toEqual(frozen.printed);
  });

  it("gives age's recipient, the root key's fingerprint and the file key", async () => {
    expect(await ageRecipientOf(sheet.identity)).toBe(frozen.recipient);
    expect(rootKeyFingerprint(SecretBytes.from(new Uint8Array(32).fill(content.rootKeyByte)))).toBe(sheet.fingerprint);
    const key = await unwrapShareFileKey(Buffer.from(frozen.file, 'base64url'), sheet.identity);
    expect(encodeBase64url(key.reveal())).toBe(frozen.fileKey);
  });

  it.each(['file', 'fileByAge'])('opens %s when it is typed from paper', async (name) => {
    const file = Readable.from([Buffer.from(frozen[name], 'base64url')]);
    const { header, rows } = await openShareFile(file, parseRescueSheet(frozen.printed.join('\n')));
    const found = [];
    for await (const { cells } of rows)
      found.push(cells.map((cell) => (cell instanceof Uint8Array ? encodeBase64url(cell) : cell)));
    expect([header, found]).toEqual([content.header, content.rows]);
  });
});
