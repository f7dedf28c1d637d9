import {
  encodeBase64url,
  type SealingKeyPair,
  sealingKeyPairFromSeed,
  SecretBytes,
  type SigningKey,
  signingKeyPairFromSeed,
  kemKeyPairFromSeed,
} from '@wardkeep/crypto/internal';
import type { NodeKeyRow } from './node-key.repository.js';

/** The keys of one epoch. Signing keys are indexed by generation, ascending. */
export type EpochKeys = {
  readonly signing: Map<number, SigningKey>;
  sealing?: SealingKeyPair;
  /** Opens the parcels of the reshare that leads to this epoch. */
  reshare?: SealingKeyPair;
  storage?: SecretBytes;
  /** The X-Wing counterparts of `sealing` and `reshare`. Stored keys of a suite 1 epoch can lack them. */
  kem?: SealingKeyPair;
  'reshare-kem'?: SealingKeyPair;
};

/** The keys in an unsealed node's memory: those derived from the root key, and the unwrapped keys of each epoch. */
export type HeldKeys = {
  /** Kept for writing share files. */
  readonly root: SecretBytes;
  readonly wrapping: SecretBytes;
  readonly lookup: SecretBytes;
  readonly own: SecretBytes;
  readonly epochs: Map<number, EpochKeys>;
};

const publicTexts = new WeakMap<SigningKey, string>();

/** A public key in base64url. It is encoded once, because most requests look for this node among the guardians many times. */
export function publicTextOf(key: SigningKey): string {
  const text = publicTexts.get(key) ?? encodeBase64url(key.publicKey);
  publicTexts.set(key, text);
  return text;
}

/** Adds an unwrapped key. Call it in ascending order of generation. */
export function holdKey(
  epochs: HeldKeys['epochs'],
  { kind, epoch, generation }: Pick<NodeKeyRow, 'kind' | 'epoch' | 'generation'>,
  secret: Uint8Array,
): void {
  const keys: EpochKeys = epochs.get(epoch) ?? { signing: new Map() };
  if (kind === 'signing') keys.signing.set(generation, signingKeyPairFromSeed(secret));
  if (kind === 'sealing' || kind === 'reshare') keys[kind] = sealingKeyPairFromSeed(secret);
  if (kind === 'kem' || kind === 'reshare-kem') keys[kind] = kemKeyPairFromSeed(secret);
  if (kind === 'storage') keys.storage = SecretBytes.from(secret);
  epochs.set(epoch, keys);
}
