import { describe, expect, it, jest } from '@jest/globals';
import { cryptoReady, SecretBytes, signingKeyPairFromSeed, utf8 } from '@wardkeep/crypto/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import { contentsOf } from './contents.js';

const secret = (label: string, text: string) => ({ label, kind: 'file', bytes: SecretBytes.from(utf8(text)) });

describe('when a device describes a version', () => {
  // Computed with Python's hmac from docs/protocol/backups.md. Devices store such values, so they never change.
  it('derives the documented check values', async () => {
    await cryptoReady();
    const secrets = [secret('seed', `${'Abandon '.repeat(11)}about\n`), secret('pin', '1234')];
    const claimKey = signingKeyPairFromSeed(new Uint8Array(32).fill(2));
    expect(await contentsOf('A'.repeat(22) as BackupId, new Uint8Array(32).fill(1), secrets, claimKey)).toEqual({
      identity: 'I3M1MYl_2Gs',
      secrets: [
        { label: 'seed', kind: 'file', check: '9yyRPd2m2pg', keyedCheck: '7vwV4ABpkLM' },
        { label: 'pin', kind: 'file', keyedCheck: 'H6AnhDc0b5w' },
      ],
    });
  });

  it('wipes its copy of the seed', async () => {
    await cryptoReady();
    const seed = `${'abandon '.repeat(11)}about`;
    const secrets = [secret('seed', seed)];
    const encode = jest.spyOn(TextEncoder.prototype, 'encode');
    await contentsOf('A'.repeat(22) as BackupId, new Uint8Array(32), secrets, null);
    const copy = encode.mock.results[encode.mock.calls.findLastIndex(([text]) => text === seed)]?.value as Uint8Array;
    encode.mockRestore();
    expect([...new Set(copy)]).toEqual([0]);
  });
});
