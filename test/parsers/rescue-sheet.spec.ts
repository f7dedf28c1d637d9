// @tier full
import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { decodeBase64url, SecretBytes } from '@wardkeep/crypto/internal';
import { parseRescueSheet, readShareFileHeader, unwrapShareFileKey } from '@wardkeep/protocol/internal';
import { mutatedBytes, mutatedText, outcomesOf } from '@wardkeep/testing';

const frozen = JSON.parse(readFileSync(new URL('../vectors/wardkeep/rescue-sheet.json', import.meta.url), 'utf8'));
const { identity, fingerprint } = parseRescueSheet(frozen.sheet);
const file = decodeBase64url(frozen.file);
const fileKey = SecretBytes.from(decodeBase64url(frozen.fileKey));

describe('damage gives the original value or a coded error', () => {
  it.each([
    ['scanned', frozen.sheet],
    ['typed', frozen.printed.join('\n')],
  ])('in a %s rescue sheet', async (_, text) => {
    const outcomes = await outcomesOf(mutatedText(text), (damaged) => {
      const sheet = parseRescueSheet(damaged);
      expect([sheet.identity.equals(identity), sheet.fingerprint]).toEqual([true, fingerprint]);
      return 'read';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['RESCUE_SHEET_INVALID', 'read']));
  });

  it('in a copy whose key is unwrapped', async () => {
    const outcomes = await outcomesOf(mutatedBytes(file), async (damaged) => {
      expect((await unwrapShareFileKey(damaged, identity)).equals(fileKey)).toBe(true);
      return 'read';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['SHARE_FILE_TRUNCATED', 'SHARE_FILE_UNKNOWN', 'read']));
  });

  it('in a copy that its file key opens', async () => {
    const header = await readShareFileHeader(file, { fileKey });
    const outcomes = await outcomesOf(mutatedBytes(file), async (damaged) => {
      expect(await readShareFileHeader(damaged, { fileKey, fingerprint })).toEqual(header);
      return 'read';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['SHARE_FILE_TRUNCATED', 'SHARE_FILE_UNKNOWN']));
  });
});
