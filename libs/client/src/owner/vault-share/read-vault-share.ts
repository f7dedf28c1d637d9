/** Parses Vultisig vault shares (`.vult` files). */
import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';
import {
  CryptoError,
  decodeBase64url,
  encodeBase64url,
  fromUtf8,
  openAesGcm,
  pbkdf2Sha256,
  sha256,
  utf8,
  type Bytes,
} from '@wardkeep/crypto/internal';
import { skimText } from '@wardkeep/protocol/internal';
import { InputError } from '../../core/index.js';
import { vaultFileName } from './vault-file-name.js';

/** The metadata of a vault share file. */
export interface VaultShare {
  /** True if the owner protected the file with a password. The file stays encrypted in the backup. */
  readonly isEncrypted: boolean;
  /** Null if the file is encrypted and no password was given. */
  readonly vault: VaultOfShare | null;
}

/** Identifies a vault and one share of it. */
export interface VaultOfShare {
  /** Public ECDSA key in hex, the same in every share of the vault. */
  readonly id: string;
  readonly name: string;
  /** Vultisig's name for the device that holds this share. */
  readonly device: string;
  /** All devices of the vault. */
  readonly signers: readonly string[];
  /** Digest of the key shares. It changes when the vault is reshared, and differs between devices. */
  readonly round: string;
  /** The file name that Vultisig's apps use. */
  readonly fileName: string;
}

/** Far above any real vault. Larger files are not parsed. */
const MAX_FILE_BYTES = 4 * 1024 * 1024;
const MAX_FIELDS = 2000;
const MAX_SIGNERS = 999;
const MAX_NAME_LENGTH = 1000;

/** Fields of `VaultContainer` and `Vault` in vultisig/commondata. */
const CONTAINER = { version: 1, vault: 2, isEncrypted: 3 } as const;
const VAULT = { name: 1, ecdsa: 2, signers: 4, keyShares: 7, device: 8, protocol: 10 } as const;

/**
 * Prefix of the newer encrypted format: then a 16-byte salt, a 12-byte nonce and AES-256-GCM ciphertext. Older files
 * start with the nonce.
 */
const MAGIC = Uint8Array.of(0x56, 0x4c, 0x54, 0x02);
const SALT_END = MAGIC.length + 16;
const NONCE_BYTES = 12;
const ROUNDS = 600_000;

/**
 * Parses a Vultisig vault share: the base64 of a protobuf `VaultContainer`, optionally encrypted.
 *
 * @returns null if the file is not a vault share
 * @throws InputError VAULT_SHARE_DAMAGED; VAULT_PASSWORD_WRONG, also for an altered file
 */
export async function readVaultShare(file: Uint8Array, password?: string): Promise<VaultShare | null> {
  const container = file.length > MAX_FILE_BYTES ? null : findContainer(file);
  if (container === null) return null;
  const { content, isEncrypted } = container;
  if (!isEncrypted) return { isEncrypted, vault: describe(content) };
  if (password === undefined) return { isEncrypted, vault: null };
  const plain = await decrypt(content, utf8(password));
  try {
    return { isEncrypted, vault: describe(plain) };
  } finally {
    plain.fill(0);
  }
}

function findContainer(file: Uint8Array): { readonly content: Bytes; readonly isEncrypted: boolean } | null {
  // Editors and mail programs add a byte order mark, wrap lines, or save UTF-16.
  const text = skimText(file).replace(/[\s\0]+/g, '');
  // Every container starts with its version field.
  const bytes = text.startsWith('C') ? decodeBase64(text) : null;
  const fields = bytes === null ? null : findFields(bytes);
  const vault = fields?.find(([field]) => field === CONTAINER.vault)?.[1];
  if (!(vault instanceof Uint8Array) || numberIn(fields, CONTAINER.version) < 1) return null;
  const content = decodeBase64(skimText(vault));
  if (content === null) throw damaged('vault of the container is not base64');
  return { content, isEncrypted: numberIn(fields, CONTAINER.isEncrypted) === 1 };
}

async function decrypt(content: Uint8Array, password: Uint8Array): Promise<Bytes> {
  const isNew = MAGIC.every((byte, at) => content[at] === byte);
  const start = isNew ? SALT_END : 0;
  const sealed = content.subarray(start + NONCE_BYTES);
  if (sealed.length === 0) throw damaged('encrypted vault is truncated');
  const key = isNew ? await pbkdf2Sha256(password, content.subarray(MAGIC.length, start), ROUNDS) : sha256(password);
  try {
    return await openAesGcm(key, content.subarray(start, start + NONCE_BYTES), sealed);
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw new InputError('VAULT_PASSWORD_WRONG', 'vault share cannot be decrypted: wrong password or altered file', {
      cause,
    });
  } finally {
    key.fill(0);
    password.fill(0);
  }
}

function describe(vault: Uint8Array): VaultOfShare {
  const fields = findFields(vault);
  if (fields === null) throw damaged('vault cannot be read');
  const bytesIn = (field: number): readonly Uint8Array[] =>
    fields.flatMap(([each, value]) => (each === field && value instanceof Uint8Array ? [value] : []));
  const textIn = (field: number): string => textOf(bytesIn(field)[0] ?? new Uint8Array());
  const [id, name, device] = [textIn(VAULT.ecdsa), textIn(VAULT.name), textIn(VAULT.device)];
  const signers = bytesIn(VAULT.signers).map(textOf);
  const keyShares = bytesIn(VAULT.keyShares);
  if (!/^[0-9a-f]{66}$/.test(id) || !signers.includes(device) || keyShares.length === 0) {
    throw damaged('vault must have a public key, its own device among the signers, and key shares');
  }
  if (signers.length > MAX_SIGNERS || [name, ...signers].some(({ length }) => length > MAX_NAME_LENGTH)) {
    throw damaged('vault has too many signers or an overlong name');
  }
  const digests = keyShares.map((share) => encodeBase64url(sha256(share))).toSorted();
  const word = numberIn(fields, VAULT.protocol) === 0 ? 'part' : 'share';
  return {
    id,
    name,
    device,
    signers,
    round: encodeBase64url(sha256(utf8(digests.join()))),
    fileName: vaultFileName(name, `-${id.slice(-4)}-${word}${signers.indexOf(device) + 1}of${signers.length}.vult`),
  };
}

type Fields = readonly (readonly [field: number, value: Uint8Array | number])[];

/** Reads the length-delimited and varint fields of a protobuf message; null if it is malformed. */
function findFields(message: Uint8Array): Fields | null {
  const reader = new BinaryReader(message);
  const fields: [number, Uint8Array | number][] = [];
  try {
    while (reader.pos < reader.len) {
      if (fields.length === MAX_FIELDS) return null;
      const [field, type] = reader.tag();
      if (type === WireType.LengthDelimited) fields.push([field, reader.bytes()]);
      else if (type === WireType.Varint) fields.push([field, Number(reader.uint64())]);
      else reader.skip(type, field);
    }
    return fields;
  } catch {
    return null;
  }
}

function numberIn(fields: Fields | null, field: number): number {
  const value = fields?.find(([each]) => each === field)?.[1];
  return typeof value === 'number' ? value : 0;
}

function textOf(bytes: Uint8Array): string {
  try {
    return fromUtf8(bytes);
  } catch {
    throw damaged('text in the vault is not utf-8');
  }
}

function decodeBase64(text: string): Bytes | null {
  try {
    return decodeBase64url(
      text
        .trim()
        .replace(/={1,2}$/, '')
        .replaceAll('+', '-')
        .replaceAll('/', '_'),
    );
  } catch {
    return null;
  }
}

const damaged = (message: string): InputError => new InputError('VAULT_SHARE_DAMAGED', message);
