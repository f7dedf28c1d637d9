/** Vultisig vault shares for tests: real files from `WARDKEEP_FIXTURES`, and generated ones. */
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { createCipheriv, createHash, pbkdf2Sync } from 'node:crypto';
import { readFixture } from './outside-fixtures.js';

export { describeWithFixtures as describeWithVultisigFiles } from './outside-fixtures.js';

/** A real file. */
export const vultisigFile = (name: string): Buffer => readFixture(`vultisig/${name}`);

/** Options for a generated share. */
export interface VaultFacts {
  readonly protocol: 'GG20' | 'DKLS';
  readonly device: string;
  /** Changes the key shares, as a reshare does. */
  readonly round?: number;
}

/** The vault that every generated share belongs to. */
export const GENERATED_VAULT = {
  name: 'Family savings',
  id: `02${'5a'.repeat(30)}c0de`,
  signers: ['Phone-1A2', 'Zoë’s laptop-3B4', 'Server-56789'],
} as const;

/** A protobuf `Vault` with every field that Vultisig's apps write, and key shares of a realistic size that open nothing. */
export function generatedVault({ protocol, device, round = 1 }: VaultFacts): Buffer {
  const { name, id, signers } = GENERATED_VAULT;
  const eddsa = 'ed'.repeat(32);
  const writer = new BinaryWriter();
  const text = (field: number, value: string) => writer.tag(field, WireType.LengthDelimited).string(value);
  text(1, name);
  text(2, id);
  text(3, eddsa);
  for (const signer of signers) text(4, signer);
  writer.tag(5, WireType.LengthDelimited).fork().tag(1, WireType.Varint).int64(1_700_000_000).join();
  text(6, 'cc'.repeat(32));
  for (const publicKey of [id, eddsa]) {
    writer.tag(7, WireType.LengthDelimited).fork();
    text(1, publicKey);
    text(2, `${device} in round ${round};`.repeat(400));
    writer.join();
  }
  text(8, device);
  // Protobuf omits a field that has its default value, and GG20 is 0.
  if (protocol === 'DKLS') writer.tag(10, WireType.Varint).int32(1);
  return Buffer.from(writer.finish());
}

/** A `.vult` file: base64 of the protobuf `VaultContainer`. */
export function vaultFile(content: Buffer, isEncrypted = false): Buffer {
  const writer = new BinaryWriter().tag(1, WireType.Varint).uint64(1);
  writer.tag(2, WireType.LengthDelimited).string(content.toString('base64'));
  if (isEncrypted) writer.tag(3, WireType.Varint).bool(true);
  return Buffer.from(Buffer.from(writer.finish()).toString('base64'));
}

const [nonce, salt] = [Buffer.alloc(12, 7), Buffer.alloc(16, 8)];

/** A `.vult` file with a password, as Vultisig's apps encrypted it `formerly` or do `today`. */
export function lockedVaultFile(vault: Buffer, password: string, since: 'formerly' | 'today'): Buffer {
  const isNew = since === 'today';
  const key = isNew
    ? pbkdf2Sync(password, salt, 600_000, 32, 'sha256')
    : createHash('sha256').update(password).digest();
  const head = isNew ? Buffer.concat([Buffer.from('VLT\x02', 'latin1'), salt]) : Buffer.alloc(0);
  const cipher = createCipheriv('aes-256-gcm', key, nonce);
  return vaultFile(Buffer.concat([head, nonce, cipher.update(vault), cipher.final(), cipher.getAuthTag()]), true);
}

/** A real file, encrypted here: the fixtures have no real file with a password. */
export function lockedVultisigFile(name: string, password: string, since: 'formerly' | 'today'): Buffer {
  return lockedVaultFile(vaultIn(vultisigFile(name)), password, since);
}

/** The string `vault` of a container without a password is base64 of the vault. */
function vaultIn(file: Buffer): Buffer {
  const text = Buffer.from(file.toString(), 'base64').toString('latin1');
  return Buffer.from(/[A-Za-z0-9+/]{1000,}={0,2}/.exec(text)?.[0] ?? '', 'base64');
}
