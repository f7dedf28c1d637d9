// @tier ci
import { afterAll, describe, expect, it } from '@jest/globals';
import { openAesGcm, pbkdf2Sha256, utf8 } from '@wardkeep/crypto/internal';
import '@wardkeep/testing';
import { readVaultShare } from '../../libs/client/src/owner/vault-share/read-vault-share.js';
import {
  describeWithVultisigFiles,
  GENERATED_VAULT,
  generatedVault,
  lockedVaultFile,
  lockedVultisigFile,
  vaultFile,
  vultisigFile,
  type VaultFacts,
} from './vultisig-files.js';

describe('when a generated .vult file is read', () => {
  const PHONE: VaultFacts = { protocol: 'DKLS', device: 'Phone-1A2' };
  const read = (facts: VaultFacts) => readVaultShare(vaultFile(generatedVault(facts)));

  it.each([
    ['GG20', 'Phone-1A2', 'Family savings-c0de-part1of3.vult'],
    ['GG20', 'Server-56789', 'Family savings-c0de-part3of3.vult'],
    ['DKLS', 'Zoë’s laptop-3B4', 'Family savings-c0de-share2of3.vult'],
  ] as const)('reads the vault, signers and file name of a %s share of %s', async (protocol, device, fileName) => {
    expect(await read({ protocol, device })).toEqual({
      isEncrypted: false,
      vault: { ...GENERATED_VAULT, device, fileName, round: expect.any(String) },
    });
  });

  it("distinguishes one device's shares before and after a reshare", async () => {
    const [first, again, second] = await Promise.all([1, 1, 2].map((round) => read({ ...PHONE, round })));
    expect(again).toEqual(first);
    expect(second!.vault!.round).not.toBe(first!.vault!.round);
  });

  it.each(['today', 'formerly'] as const)(
    'opens a file encrypted as Vultisig does (%s), only with its password',
    async (since) => {
      const file = lockedVaultFile(generatedVault(PHONE), 'correct horse', since);
      expect(await readVaultShare(file, 'correct horse')).toEqual({ ...(await read(PHONE)), isEncrypted: true });
      expect(await readVaultShare(file)).toEqual({ isEncrypted: true, vault: null });
      await expect(readVaultShare(file, 'correct house')).rejects.toThrowCode('VAULT_PASSWORD_WRONG', 'InputError');
    },
  );

  it('throws VAULT_SHARE_DAMAGED for a truncated vault, and for a device that is not a signer', async () => {
    for (const vault of [generatedVault(PHONE).subarray(0, 5000), generatedVault({ ...PHONE, device: 'Tablet' })])
      await expect(readVaultShare(vaultFile(vault))).rejects.toThrowCode('VAULT_SHARE_DAMAGED', 'InputError');
  });

  it('returns null for a truncated file and for other files', async () => {
    const file = vaultFile(generatedVault(PHONE));
    for (const other of [file.subarray(0, 9000), file.subarray(1), Buffer.from('CAESCg=='), new Uint8Array()])
      expect(await readVaultShare(other)).toBeNull();
  });
});

describeWithVultisigFiles('when a file of Vultisig is read', () => {
  const rounds = new Set<string>();
  afterAll(() => {
    expect(rounds.size).toBe(4);
  });

  it.each([
    ['GG20_1of2.vult', '0267db81', 'Pixel 5a-a9b', 'Test private key vault-6f1d-part1of2.vult'],
    ['GG20_2of2.vult', '0267db81', 'iPhone-EC4', 'Test private key vault-6f1d-part1of2.vult'],
    ['DKLS_1of2.vult', '0333e3d4', 'Server-06287', 'Test Fast Vault DKLS-8d9b-share1of2.vult'],
    ['DKLS_2of2.vult', '0333e3d4', 'Dorian’s Mac mini-ABC', 'Test Fast Vault DKLS-8d9b-share2of2.vult'],
  ])('reads the vault, device and signers of %s', async (name, id, device, fileName) => {
    const { isEncrypted, vault } = (await readVaultShare(vultisigFile(name)))!;
    expect([isEncrypted, vault?.id.slice(0, 8), vault?.device, vault?.fileName]).toEqual([false, id, device, fileName]);
    expect(vault?.signers).toHaveLength(2);
    rounds.add(vault!.round);
  });

  it.each(['today', 'formerly'] as const)(
    'opens a file encrypted as Vultisig does (%s), and reveals no vault without its password',
    async (since) => {
      const file = lockedVultisigFile('GG20_1of2.vult', 'correct horse', since);
      const open = await readVaultShare(vultisigFile('GG20_1of2.vult'));
      expect(await readVaultShare(file, 'correct horse')).toEqual({ ...open, isEncrypted: true });
      expect(await readVaultShare(file)).toEqual({ isEncrypted: true, vault: null });
      await expect(readVaultShare(file, 'correct house')).rejects.toThrowCode('VAULT_PASSWORD_WRONG', 'InputError');
    },
  );

  it('returns null for a truncated file and for other files', async () => {
    const file = vultisigFile('DKLS_1of2.vult');
    for (const other of [file.subarray(0, 9000), file.subarray(1), Buffer.from('CAESCg=='), new Uint8Array()]) {
      expect(await readVaultShare(other)).toBeNull();
    }
  });
});

describe('when an encrypted file of Vultisig holds no vault', () => {
  it.each([
    ['VAULT_SHARE_DAMAGED', ''],
    ['VAULT_SHARE_DAMAGED', '!'],
    ['VAULT_SHARE_DAMAGED', Buffer.alloc(12).toString('base64')],
    ['VAULT_PASSWORD_WRONG', Buffer.alloc(40).toString('base64')],
  ])('throws %s for %j', async (code, vault) => {
    const container = Buffer.concat([Buffer.from([8, 1, 18, vault.length]), Buffer.from(vault), Buffer.from([24, 1])]);
    const file = Buffer.from(container.toString('base64'));
    await expect(readVaultShare(file, 'correct horse')).rejects.toThrowCode(code, 'InputError');
  });
});

describeWithVultisigFiles('when a password of Vultisig becomes a key', () => {
  interface Sealed {
    readonly password: string;
    readonly plaintext: string;
    readonly ciphertextBase64: string;
  }

  it.each(['ios', 'extension', 'web'])('opens what the app for %s has encrypted', async (app) => {
    const sealed = JSON.parse(vultisigFile(`encryption-${app}.json`).toString()) as Sealed;
    const blob = Buffer.from(sealed.ciphertextBase64, 'base64');
    const key = await pbkdf2Sha256(utf8(sealed.password), blob.subarray(4, 20), 600_000);
    const plain = await openAesGcm(key, blob.subarray(20, 32), blob.subarray(32));
    expect(new TextDecoder().decode(plain)).toBe(sealed.plaintext);
  });
});
