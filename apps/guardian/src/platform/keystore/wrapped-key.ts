// Wraps the root key under a passphrase or under Shamir-shared unseal keys.
import {
  argon2id,
  canonicalize,
  combineShards,
  concatBytes,
  CryptoError,
  decodeBase64url,
  decodeBech32m,
  encodeBase64url,
  encodeBech32m,
  openAead,
  type Rng,
  sealAead,
  SecretBytes,
  sha256,
  splitShards,
  utf8,
} from '@wardkeep/crypto/internal';
import type { NewKeySource } from '@wardkeep/operator';
import {
  findPassphraseFault,
  normalizePassphrase,
  parseNewPassphrase,
  toAsciiDigits,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { keyProblem } from './key-problems.js';
import { moveToSecret, RootKey } from './root-key.js';

const KEY_BYTES = 32;
/** RFC 9106 §4, second recommended option. The parameters are stored with each wrapped key, so they can change. */
const KDF = { memoryKib: 64 * 1024, passes: 3, parallelism: 4 } as const;
const PREFIX = 'wu';

const base64url = z.string().regex(/^[A-Za-z0-9_-]+$/);
const byPassphrase = z.strictObject({
  kind: z.literal('passphrase'),
  /** Digest of the root key. */
  root: base64url,
  salt: base64url,
  memoryKib: z.int().positive(),
  passes: z.int().positive(),
  parallelism: z.int().positive(),
  wrapped: base64url,
});
const byUnsealKeys = z.strictObject({
  kind: z.literal('unseal-keys'),
  root: base64url,
  needed: z.int().min(2),
  /** One digest per unseal key. It identifies valid keys without revealing them. */
  digests: z.array(base64url).min(2),
  wrapped: base64url,
});

/** A root key encrypted under a passphrase, or under a key that is split among operators. */
export const WrappedKey = z.discriminatedUnion('kind', [byPassphrase, byUnsealKeys]);
export type WrappedKey = z.infer<typeof WrappedKey>;
type Head = Omit<z.infer<typeof byPassphrase>, 'wrapped'> | Omit<z.infer<typeof byUnsealKeys>, 'wrapped'>;

/** Returns how many secrets are needed to unwrap a key, and how many exist. */
export function sizeOf(key: WrappedKey): { readonly needed: number; readonly count: number } {
  return key.kind === 'passphrase' ? { needed: 1, count: 1 } : { needed: key.needed, count: key.digests.length };
}

/** Wraps a root key under new secrets. The unseal keys that it returns cannot be retrieved again. */
export async function wrapKey(
  root: RootKey,
  wanted: Exclude<NewKeySource, { kind: 'file' }>,
  rng: Rng,
): Promise<{ readonly wrapped: WrappedKey; readonly unsealKeys: readonly string[] }> {
  if (wanted.kind === 'passphrase') {
    const head = { kind: wanted.kind, root: digestOfRoot(root), salt: encodeBase64url(rng.bytes(16)), ...KDF };
    const secret = readSecret('passphrase', parseNewPassphrase(wanted.passphrase));
    const key = await stretch(secret, head);
    secret.wipe();
    return { wrapped: { ...head, wrapped: encrypt(root, key, head, rng) }, unsealKeys: [] };
  }
  const key = SecretBytes.random(rng, KEY_BYTES);
  const shards = await splitShards(key.reveal(), wanted.count, wanted.needed);
  const head = { kind: wanted.kind, root: digestOfRoot(root), needed: wanted.needed, digests: shards.map(digestOf) };
  const wrapped = { ...head, wrapped: encrypt(root, key, head, rng) };
  const unsealKeys = shards.map((shard) => encodeBech32m(PREFIX, shard));
  for (const shard of shards) shard.fill(0);
  return { wrapped, unsealKeys };
}

/**
 * Parses a passphrase or unseal key as typed. Spaces, dashes, case and a label such as `Key 1:` in an unseal key are
 * ignored. A passphrase that nobody could type is read as empty, which unwraps nothing.
 *
 * @throws ProblemError `UNSEAL_KEY_MALFORMED`.
 */
export function readSecret(kind: WrappedKey['kind'], text: string): SecretBytes {
  if (kind === 'passphrase') return SecretBytes.from(utf8(typedForm(text)));
  try {
    const shard = decodeBech32m(
      PREFIX,
      toAsciiDigits(normalizePassphrase(text))
        .replace(/^(?:[^:]{1,40}:|\d{1,2}[.)])/, '')
        .replace(/[\s-]/g, '')
        .toLowerCase(),
    );
    if (shard.length === KEY_BYTES + 1) return SecretBytes.from(shard);
  } catch (error) {
    if (!(error instanceof CryptoError)) throw error;
  }
  throw keyProblem(
    'UNSEAL_KEY_MALFORMED',
    `unseal key is malformed: it must be a single word that begins with ${PREFIX}1`,
  );
}

const typedForm = (text: string): string =>
  findPassphraseFault(text) === null ? normalizePassphrase(text).normalize('NFKC') : '';

/** A passphrase with its invisible characters, under which some stored keys are wrapped; null if {@link readSecret} gives the same. */
export function readFormerPassphrase(text: string): SecretBytes | null {
  const former = text.trim().normalize('NFKC');
  return former === typedForm(text) ? null : SecretBytes.from(utf8(former));
}

/** @returns The digest of an unseal key, or null if it does not belong to this wrapped key. */
export function findDigest(key: WrappedKey, secret: SecretBytes): string | null {
  const digest = digestOf(secret.reveal());
  return key.kind === 'unseal-keys' && key.digests.includes(digest) ? digest : null;
}

/** Whether a wrapped key contains the given root key. No secret is needed to tell. */
export const isWrapped = (key: WrappedKey, root: RootKey): boolean => key.root === digestOfRoot(root);

/** Returns null if the passphrase or unseal keys do not unwrap the key. Wrong and repeated keys are ignored. */
export async function unwrapKey(key: WrappedKey, secrets: readonly SecretBytes[]): Promise<RootKey | null> {
  const { wrapped, ...head } = key;
  const under = head.kind === 'passphrase' ? await stretchFirst(secrets, head) : await combine(key, secrets);
  if (under === null) return null;
  try {
    return new RootKey(moveToSecret(openAead(under.reveal(), decodeBase64url(wrapped), aadOf(head))));
  } catch (error) {
    if (error instanceof CryptoError && error.code === 'AEAD_FAILED') return null;
    throw error;
  } finally {
    under.wipe();
  }
}

/** Wrong shards would silently combine to a wrong key, so only shards with a known digest are used. */
async function combine(key: WrappedKey, secrets: readonly SecretBytes[]): Promise<SecretBytes | null> {
  const known = new Map(secrets.flatMap((secret) => [[findDigest(key, secret), secret.reveal()]] as const));
  known.delete(null);
  const { needed } = sizeOf(key);
  if (known.size < needed) return null;
  return moveToSecret(await combineShards([...known.values()].slice(0, needed)));
}

async function stretchFirst([secret]: readonly SecretBytes[], head: Stretching): Promise<SecretBytes | null> {
  return secret === undefined || secret.length === 0 ? null : stretch(secret, head);
}

type Stretching = Pick<z.infer<typeof byPassphrase>, 'salt' | 'memoryKib' | 'passes' | 'parallelism'>;

async function stretch(secret: SecretBytes, { salt, memoryKib, passes, parallelism }: Stretching) {
  const params = { memoryKib, passes, parallelism, outputBytes: KEY_BYTES };
  return moveToSecret(await argon2id(secret.reveal(), decodeBase64url(salt), params));
}

function encrypt(root: RootKey, under: SecretBytes, head: Head, rng: Rng): string {
  try {
    return encodeBase64url(sealAead(under.reveal(), root.reveal(), aadOf(head), rng));
  } finally {
    under.wipe();
  }
}

/** Associated data of the wrapped root key: the canonical JSON of its key source. */
const aadOf = (head: Head): Uint8Array => utf8(`wardkeep/1/root-key/${canonicalize(head)}`);

/** Digest that identifies an unseal key. A shard has 256 random bits, so it cannot be inverted by search. */
const digestOf = (shard: Uint8Array): string =>
  encodeBase64url(sha256(concatBytes(utf8('wardkeep/1/unseal-key/'), shard)));

const digestOfRoot = (root: RootKey): string => {
  const digest = root.derive('digest');
  try {
    return encodeBase64url(digest.reveal());
  } finally {
    digest.wipe();
  }
};
