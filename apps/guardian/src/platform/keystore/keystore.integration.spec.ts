import { chmod, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady, encodeBase64url, SecretBytes, systemRng, utf8, verifyEd25519 } from '@wardkeep/crypto/internal';
import { describeOnBothEngines } from '../../testing/databases.js';
import { listRows } from '../../testing/tables.js';
import type { Database } from '../database/index.js';
import { Keystore } from './keystore.js';
import { createRootKeyFile, RootKey, saveRootKeyFile } from './root-key.js';

const rootOf = (byte: number): RootKey => new RootKey(SecretBytes.from(new Uint8Array(32).fill(byte)));

async function keystoreOn(database: Database, byte = 1): Promise<Keystore> {
  await cryptoReady();
  const keystore = new Keystore(rootOf(byte), database, systemRng);
  await keystore.refresh();
  return keystore;
}

describeOnBothEngines('Keystore', (databases) => {
  const create = async (): Promise<{ database: Database; keystore: Keystore }> => {
    const database = await databases.open();
    const keystore = await keystoreOn(database);
    await database.write((tx) => keystore.createEpochKeys(tx, 1, 5));
    await keystore.refresh();
    return { database, keystore };
  };

  it('gives another process of the guardian the same keys', async () => {
    const { database, keystore } = await create();
    const other = await keystoreOn(database);
    const signature = keystore.signingKey(1).sign(utf8('x'));
    expect(verifyEd25519(other.signingKey(1).publicKey, utf8('x'), signature)).toBe(true);
    expect(other.sealingKeyPair(1).publicKey).toEqual(keystore.sealingKeyPair(1).publicKey);
    expect([other.epochs, other.generationOf(1)]).toEqual([[1], 1]);
    const sealed = keystore.encryptAtRest(1, 'a', utf8('secret'));
    expect(other.decryptAtRest(1, 'a', sealed).reveal()).toEqual(utf8('secret'));
    expect(other.lookupHmac(utf8('x'))).toEqual(keystore.lookupHmac(utf8('x')));
  });

  it('throws KEY_FILE_INVALID under another root key', async () => {
    const { database } = await create();
    await expect(keystoreOn(database, 2)).rejects.toMatchObject({ code: 'KEY_FILE_INVALID' });
  });

  it('throws KEY_FILE_INVALID when one wrapped key is substituted for another', async () => {
    const { database } = await create();
    await database.write((tx) =>
      tx.execute(
        "UPDATE node_keys SET wrapped = (SELECT wrapped FROM node_keys WHERE kind = 'storage') WHERE kind = 'signing'",
      ),
    );
    await expect(keystoreOn(database)).rejects.toMatchObject({ code: 'KEY_FILE_INVALID' });
  });

  it('stores no key in plaintext', async () => {
    const { database, keystore } = await create();
    const rows = await listRows(database, 'node_keys', {});
    const all = Buffer.concat(rows.map(({ wrapped }) => wrapped));
    expect(all.includes(Buffer.from(keystore.signingKey(1).seed().reveal()))).toBe(false);
    expect(all.includes(Buffer.from(keystore.sealingKeyPair(1).seed().reveal()))).toBe(false);
  });

  it('never replaces the keys of an epoch', async () => {
    const { database, keystore } = await create();
    const before = keystore.signingKey(1).publicKey;
    await database.write((tx) => keystore.createEpochKeys(tx, 1, 9));
    await keystore.refresh();
    expect(keystore.signingKey(1).publicKey).toEqual(before);
  });

  it('cannot decrypt data of an erased epoch, of another context, or that was altered', async () => {
    const { database, keystore } = await create();
    const sealed = keystore.encryptAtRest(1, 'shards/7', utf8('secret'));
    expect(() => keystore.decryptAtRest(1, 'shards/8', sealed)).toThrow(
      expect.objectContaining({ code: 'AEAD_FAILED' }),
    );
    const altered = Uint8Array.from(sealed);
    altered[altered.length - 1]! ^= 1;
    expect(() => keystore.decryptAtRest(1, 'shards/7', altered)).toThrow(
      expect.objectContaining({ code: 'AEAD_FAILED' }),
    );
    await database.write(async (tx) => {
      await keystore.createEpochKeys(tx, 2, 9);
      await keystore.eraseEpochKeys(tx, 1);
    });
    await keystore.refresh();
    expect(keystore.epochs).toEqual([2]);
    expect(() => keystore.decryptAtRest(1, 'shards/7', sealed)).toThrow('no storage key of epoch 1');
    expect(() => keystore.decryptAtRest(2, 'shards/7', sealed)).toThrow(
      expect.objectContaining({ code: 'AEAD_FAILED' }),
    );
    expect(() => keystore.signingKey(1)).toThrow('no signing key of epoch 1');
    expect([keystore.newestEpoch, keystore.generationOf(2)]).toEqual([2, 1]);
    expect(keystore.decryptAtRest(2, 'x', keystore.encryptAtRest(2, 'x', utf8('new'))).reveal()).toEqual(utf8('new'));
  });

  it('signs with the key of the newest generation', async () => {
    const { database, keystore } = await create();
    const first = keystore.signingKey(1).publicKey;
    await database.write((tx) => keystore.createSigningKey(tx, { epoch: 1, generation: 11 }, 9));
    await database.write((tx) => keystore.createSigningKey(tx, { epoch: 1, generation: 2 }, 9));
    await keystore.refresh();
    expect(keystore.generationOf(1)).toBe(11);
    expect(keystore.signingKey(1).publicKey).not.toEqual(first);
    expect(keystore.signingKeyTexts(1)).toHaveLength(3);
  });

  it('gives the public keys that it holds as text, before and after it gets another', async () => {
    const { database, keystore } = await create();
    const encode = () => keystore.signingKeys(1).map(({ publicKey }) => encodeBase64url(publicKey));
    expect([keystore.signingKeyTexts(1), keystore.signingKeyTexts(1)]).toEqual([encode(), encode()]);
    await database.write((tx) => keystore.createSigningKey(tx, { epoch: 1, generation: 2 }, 9));
    await keystore.refresh();
    expect(keystore.signingKeyTexts(1)).toEqual(encode());
  });

  it('signs with the generation in force, or the nearest earlier one whose key it has', async () => {
    const { database, keystore } = await create();
    const first = keystore.signingKey(1).publicKey;
    await database.write((tx) => keystore.createSigningKey(tx, { epoch: 1, generation: 3 }, 9));
    await keystore.refresh();
    keystore.enterGeneration(1, 2);
    expect([keystore.generationOf(1), keystore.signingKey(1).publicKey]).toEqual([1, first]);
    keystore.enterGeneration(1, 3);
    expect(keystore.generationOf(1)).toBe(3);
  });

  it('decrypts epoch-independent data after the epoch keys are erased', async () => {
    const { database, keystore } = await create();
    const sealed = keystore.encryptAtRest('none', 'settings/x', utf8('own'));
    await database.write((tx) => keystore.eraseEpochKeys(tx, 1));
    expect((await keystoreOn(database)).decryptAtRest('none', 'settings/x', sealed).reveal()).toEqual(utf8('own'));
  });

  it('throws for newestEpoch before it has keys', async () => {
    const keystore = await keystoreOn(await databases.open());
    expect(() => keystore.newestEpoch).toThrow('node has no keys');
  });
});

describe('RootKey', () => {
  let folder: string;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-root-'));
  });
  afterAll(() => rm(folder, { recursive: true }));

  it('is created only once and derives a key for each purpose', async () => {
    const path = join(folder, 'root.key');
    await createRootKeyFile(path, systemRng);
    await expect(createRootKeyFile(path, systemRng)).rejects.toMatchObject({ code: 'ALREADY_INITIALISED' });
    const root = await RootKey.load(path);
    expect(root.derive('a').equals(root.derive('a'))).toBe(true);
    expect(root.derive('a').equals(root.derive('b'))).toBe(false);
  });

  it("may have mode 0440, and no wider one, among systemd's credentials", async () => {
    const path = join(folder, 'credential');
    await createRootKeyFile(path, systemRng);
    process.env.CREDENTIALS_DIRECTORY = folder;
    try {
      await chmod(path, 0o440);
      expect((await RootKey.load(path)).reveal()).toHaveLength(32);
      await chmod(path, 0o444);
      await expect(RootKey.load(path)).rejects.toMatchObject({ code: 'KEY_FILE_PERMISSIONS' });
    } finally {
      delete process.env.CREDENTIALS_DIRECTORY;
    }
  });

  it.each([0o440, 0o640, 0o604, 0o620])('throws KEY_FILE_PERMISSIONS for mode %o', async (mode) => {
    const path = join(folder, `mode-${mode}`);
    await createRootKeyFile(path, systemRng);
    await chmod(path, mode);
    await expect(RootKey.load(path)).rejects.toMatchObject({ code: 'KEY_FILE_PERMISSIONS' });
  });

  it('throws KEY_FILE_INVALID, not a permissions error, for a device', async () => {
    await expect(RootKey.load('/dev/null')).rejects.toMatchObject({ code: 'KEY_FILE_INVALID' });
  });

  it('throws KEY_FILE_INVALID instead of overwriting another key', async () => {
    const path = join(folder, 'other.key');
    await createRootKeyFile(path, systemRng);
    const before = await readFile(path);
    await expect(saveRootKeyFile(path, rootOf(1))).rejects.toMatchObject({ code: 'KEY_FILE_INVALID' });
    expect(await readFile(path)).toEqual(before);
  });

  it('throws KEY_FILE_INVALID for a missing file, one of another size, and a link', async () => {
    await writeFile(join(folder, 'short'), 'x', { mode: 0o600 });
    await symlink(join(folder, 'short'), join(folder, 'link'));
    for (const name of ['none', 'short', 'link']) {
      await expect(RootKey.load(join(folder, name))).rejects.toMatchObject({ code: 'KEY_FILE_INVALID' });
    }
  });
});
