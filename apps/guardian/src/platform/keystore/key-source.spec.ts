// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KEY_SOURCE_FILE, KeySource } from './key-source.js';

const ROOT = new Uint8Array(32).fill(9);
const TYPED = "nine herons over Ada's mill";
const PASTED = 'nine herons\u200b over Ada\u2019s mill';
const MISREAD = Buffer.from('\ufeffnine herons over the old mill\r\n', 'utf16le').toString().split('\n')[0]!;

/** {@link ROOT} as release ef02b19f wrapped it under {@link MISREAD} and {@link PASTED}. */
const EARLIER = {
  misread: {
    kind: 'passphrase',
    root: 'l-XUp1yfdiPIkpMn4JsyC0Y7-FAIoYy0BSAGJqbGJEI',
    salt: '7tlvNiZe1VRczc6_t6S8Vg',
    memoryKib: 65536,
    passes: 3,
    parallelism: 4,
    wrapped: 'ofJgJfD3-yPiSRGh7VMVaIBgcMapQTtb0Qhl3sKuLk6TVsxihkKCT1xAZrzz8IQOegCnn2FwdU1XOGZNPUlO5roGfDblIj6K',
  },
  pasted: {
    kind: 'passphrase',
    root: 'l-XUp1yfdiPIkpMn4JsyC0Y7-FAIoYy0BSAGJqbGJEI',
    salt: '_kAr9HBAhg1XWjIzTLquMQ',
    memoryKib: 65536,
    passes: 3,
    parallelism: 4,
    wrapped: 'ZHgqE2SvRocBreaR6A14RGSIQldD88ZvxvzOEsq2ehk9Iv3wTo446IdDQxKF9XQZ902xquvhXqej-o8nskOVX6FrpMVFS65N',
  },
};

let folder = '';
let source: KeySource;
const keyFile = (): string => join(folder, 'root.key');
const store = (current: object, next: object | null = null): Promise<void> =>
  writeFile(join(folder, KEY_SOURCE_FILE), JSON.stringify({ version: 1, current, next }));

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-key-source-'));
  await writeFile(keyFile(), ROOT, { mode: 0o600 });
  source = new KeySource({ folder, keyFile: keyFile() }, systemRng);
});
afterEach(() => rm(folder, { recursive: true }));

describe('when a passphrase is set', () => {
  it('opens as typed and as pasted', async () => {
    await source.change([], { kind: 'passphrase', passphrase: PASTED });
    await source.verify({ nonce: (await source.describe()).change!.nonce, secret: PASTED });
    expect(existsSync(keyFile())).toBe(false);
    for (const text of [TYPED, PASTED]) expect((await source.open([text])).reveal()).toEqual(ROOT);
  });

  it('throws PASSPHRASE_INVALID and keeps the key file if nobody could type it', async () => {
    const change = source.change([], { kind: 'passphrase', passphrase: MISREAD });
    await expect(change).rejects.toMatchObject({ code: 'PASSPHRASE_INVALID' });
    expect([existsSync(keyFile()), (await source.describe()).change]).toEqual([true, null]);
  });
});

describe.each([
  ['a UTF-16 file', EARLIER.misread, MISREAD],
  ['text with invisible characters', EARLIER.pasted, PASTED],
])('when an earlier release took the passphrase from %s', (_title, key, text) => {
  it('still opens with that text, and keeps a remaining key file', async () => {
    await store(key);
    expect((await source.open([text])).reveal()).toEqual(ROOT);
    expect(existsSync(keyFile())).toBe(true);
  });

  it('does not complete a pending change to it', async () => {
    await store({ kind: 'file', isSealed: false }, { nonce: 'n', key, verified: [] });
    await expect(source.verify({ nonce: 'n', secret: text })).rejects.toMatchObject({ code: 'UNSEAL_REFUSED' });
    expect(existsSync(keyFile())).toBe(true);
  });
});
