/** Vault shares as Vultisig's apps write them, with key shares that open nothing. */
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { encodeBase64url, encodeHex, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { SecretToEnrol } from '../inspect-vault-shares.js';

/** The fields in which shares differ. */
export interface ShareFacts {
  readonly vault?: string;
  readonly device?: string;
  readonly round?: number;
}

const DEVICES = ['Phone-1A2', 'Laptop-3B4'];

/** A message of texts, bytes and numbers. */
export function messageOf(...fields: readonly (readonly [field: number, value: string | Uint8Array | number])[]) {
  const writer = new BinaryWriter();
  for (const [field, value] of fields) {
    if (typeof value === 'number') writer.tag(field, WireType.Varint).uint64(value);
    else writer.tag(field, WireType.LengthDelimited).bytes(typeof value === 'string' ? utf8(value) : value);
  }
  return writer.finish();
}

/** Base64 with padding, as a file has it. */
export function base64(bytes: Uint8Array): string {
  const text = encodeBase64url(bytes).replaceAll('-', '+').replaceAll('_', '/');
  return text.padEnd(Math.ceil(text.length / 4) * 4, '=');
}

/** The share of one device as a secret of that file name. */
export function shareOf({ vault = 'Savings', device = 'Phone-1A2', round = 1 }: ShareFacts = {}): SecretToEnrol {
  const id = `02${encodeHex(utf8(vault)).repeat(40).slice(0, 64)}`;
  const keyShare = messageOf([1, id], [2, `${device} in round ${String(round)}`]);
  const content = messageOf(
    [1, vault],
    [2, id],
    ...DEVICES.map((each) => [4, each] as const),
    [7, keyShare],
    [8, device],
  );
  return fileOf(messageOf([1, 1], [2, base64(content)]));
}

/** A share with a password that nobody gives. */
export function lockedShare(label: string, seed: string): SecretToEnrol {
  return { ...fileOf(messageOf([1, 1], [2, base64(utf8(seed.repeat(20)))], [3, 1])), label };
}

const fileOf = (container: Uint8Array): SecretToEnrol => {
  return { label: 'backup.vult', kind: 'file', bytes: SecretBytes.from(utf8(base64(container))) };
};
