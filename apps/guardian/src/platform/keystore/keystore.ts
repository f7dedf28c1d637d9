import {
  fromUtf8,
  generateSealingKeyPair,
  hmacSha256,
  openAead,
  type Rng,
  sealAead,
  type SealingKeyPair,
  SecretBytes,
  type SigningKey,
  signingKeyPairFromSeed,
  utf8,
} from '@wardkeep/crypto/internal';
import { atRestAad, nodeKeyAad } from '@wardkeep/protocol/internal';
import type { Reads, Tx } from '../database/index.js';
import { problem } from '../problem/index.js';
import { StartError } from '../start-error.js';
import { type EpochKeys, type HeldKeys, holdKey, publicTextOf } from './held-keys.js';
import {
  deleteEpochKeys,
  insertNodeKey,
  NODE_KEY_KINDS,
  type NodeKeyKind,
  type NodeKeyRow,
  readNodeKeys,
} from './node-key.repository.js';
import { moveToSecret, type RootKey } from './root-key.js';

const KEY_BYTES = 32;

type KeyName = Pick<NodeKeyRow, 'kind' | 'epoch' | 'generation'>;

/**
 * The node's keys. They are stored in the database, wrapped under the root key, so that all processes of a guardian
 * share them and a copy of the database alone reveals none.
 */
export class Keystore {
  #held: HeldKeys | null;
  /** The current epoch, once {@link enterEpoch} has set it. */
  #entered = Number.POSITIVE_INFINITY;
  /** By epoch: the generation in force, once {@link enterGeneration} has set it. */
  readonly #generations = new Map<number, number>();

  /** @param root - The root key. Null creates a sealed keystore, in which every key operation throws `SEALED`. */
  constructor(
    root: RootKey | null,
    private readonly database: Reads,
    private readonly rng: Rng,
  ) {
    this.#held = root && {
      root: root.copy(),
      wrapping: root.derive('node-keys'),
      lookup: root.derive('lookup'),
      own: root.derive('own'),
      epochs: new Map(),
    };
  }

  get isSealed(): boolean {
    return this.#held === null;
  }

  /**
   * Wipes the keys; every later use throws `SEALED`. Key pairs are only dereferenced, so that a decryption in progress
   * completes and its input is not mistaken for corrupt data.
   */
  wipe(): void {
    const { root, wrapping, lookup, own, epochs } = this.#keys;
    this.#held = null;
    const stored = [...epochs.values()].flatMap(({ storage }) => storage ?? []);
    for (const secret of [root, wrapping, lookup, own, ...stored]) secret.wipe();
  }

  get #keys(): HeldKeys {
    if (this.#held === null) throw problem('SEALED', 'this node is sealed: an operator must unseal it first');
    return this.#held;
  }

  /**
   * Loads the keys from the database. Call it again after any process has created or erased keys.
   *
   * @throws StartError `KEY_FILE_INVALID` if they were wrapped under another root key.
   */
  async refresh(): Promise<void> {
    const rows = await readNodeKeys(this.database);
    const { wrapping, epochs } = this.#keys;
    epochs.clear();
    for (const row of rows) {
      let secret: Uint8Array;
      try {
        secret = openAead(wrapping.reveal(), row.wrapped, nodeKeyAad(row));
      } catch (cause) {
        throw new StartError('KEY_FILE_INVALID', 'the root key does not open the keys in the database', { cause });
      }
      holdKey(epochs, row, secret);
      secret.fill(0);
    }
  }

  /** @returns The root key, for a share file; the caller wipes it. */
  copyRootKey(): SecretBytes {
    return SecretBytes.from(this.#keys.root.reveal());
  }

  /** @returns Epochs whose keys the node holds, ascending. */
  get epochs(): number[] {
    return [...this.#keys.epochs.keys()].sort((a, b) => a - b);
  }

  /** Whether the node still has an epoch's storage key. */
  opensEpoch(epoch: number): boolean {
    return this.#keys.epochs.get(epoch)?.storage !== undefined;
  }

  /** Sets the current epoch. Keys of later epochs are only prepared. */
  enterEpoch(epoch: number): void {
    this.#entered = epoch;
  }

  /** Sets the generation that peers have acknowledged in an epoch. Keys of later generations are only claimed. */
  enterGeneration(epoch: number, generation: number): void {
    this.#generations.set(epoch, generation);
  }

  /**
   * @returns The newest epoch that has begun and whose keys the node holds.
   * @throws Error when it holds none.
   */
  get newestEpoch(): number {
    const newest = this.epochs.findLast((epoch) => epoch <= this.#entered);
    if (newest === undefined) throw new Error('node has no keys');
    return newest;
  }

  /** @returns The generation that signs in an epoch: the newest one in force for which this node has a key. */
  generationOf(epoch: number): number {
    const generations = [...this.#signing(epoch).keys()];
    const limit = this.#generations.get(epoch) ?? Number.POSITIVE_INFINITY;
    return generations.findLast((generation) => generation <= limit) ?? Math.min(...generations);
  }

  /** @returns The highest generation of an epoch for which this node has a key, in force or not. */
  newestGeneration(epoch: number): number {
    return Math.max(...this.#signing(epoch).keys());
  }

  /** @returns The Ed25519 key of {@link generationOf}. */
  signingKey(epoch: number): SigningKey {
    const key = this.#signing(epoch).get(this.generationOf(epoch));
    if (key === undefined) throw new Error('a generation without a key cannot be in force');
    return key;
  }

  /** @returns This node's keys of all generations in an epoch, acknowledged or not, the newest last. */
  signingKeys(epoch: number): readonly SigningKey[] {
    return [...this.#signing(epoch).values()];
  }

  /** @returns The public keys of {@link signingKeys}, base64url. */
  signingKeyTexts(epoch: number): readonly string[] {
    return this.signingKeys(epoch).map(publicTextOf);
  }

  /** @returns The X25519 key pair for data sealed to this node in an epoch, or in the reshare that leads to it. */
  sealingKeyPair(epoch: number, kind: 'sealing' | 'reshare' = 'sealing'): SealingKeyPair {
    return this.#get(epoch, kind);
  }

  /** @returns The X-Wing counterpart of {@link sealingKeyPair}, which the stored keys of a suite 1 epoch can lack. */
  findKemKeyPair(epoch: number, kind: 'sealing' | 'reshare' = 'sealing'): SealingKeyPair | undefined {
    return this.#keys.epochs.get(epoch)?.[kind === 'sealing' ? 'kem' : 'reshare-kem'];
  }

  /** @returns Both key pairs, because stored parcels are sealed with X25519 in either suite. */
  openingKeys(epoch: number, kind: 'sealing' | 'reshare' = 'sealing'): SealingKeyPair[] {
    return [this.findKemKeyPair(epoch, kind) ?? [], this.sealingKeyPair(epoch, kind)].flat();
  }

  /** The 32-byte seed of this guardian's dealings in a reshare: deterministic, and lost with the old storage key. */
  dealingSeed(epoch: number, reshareId: string): SecretBytes {
    // Derives a dealer's secret seed for one reshare from the epoch's storage key (HMAC-SHA-256).
    const label = utf8(`wardkeep/1/dealing-seed/${reshareId}`);
    return SecretBytes.from(hmacSha256(this.#atRest(epoch).reveal(), label));
  }

  /**
   * Encrypts data for storage.
   *
   * @param epoch - The data becomes unreadable when this epoch's keys are erased. Use `'none'` for data that outlives
   *   epochs.
   * @param context - Table, column and row. It is authenticated, so that a ciphertext cannot be moved elsewhere.
   * @returns Nonce, ciphertext and tag.
   */
  encryptAtRest(epoch: number | 'none', context: string, bytes: Uint8Array): Uint8Array {
    return sealAead(this.#atRest(epoch).reveal(), bytes, atRestAad(epoch, context), this.rng);
  }

  /**
   * Reverses {@link encryptAtRest}.
   *
   * @throws CryptoError if the epoch, context or ciphertext does not match.
   */
  decryptAtRest(epoch: number | 'none', context: string, sealed: Uint8Array): SecretBytes {
    return moveToSecret(openAead(this.#atRest(epoch).reveal(), sealed, atRestAad(epoch, context)));
  }

  /** Like {@link decryptAtRest}, for UTF-8 text. */
  decryptTextAtRest(epoch: number | 'none', context: string, sealed: Uint8Array): string {
    const secret = this.decryptAtRest(epoch, context, sealed);
    try {
      return fromUtf8(secret.reveal());
    } finally {
      secret.wipe();
    }
  }

  /** @returns HMAC-SHA-256 under a key private to this node: a blind index for values such as lookup ids. */
  lookupHmac(bytes: Uint8Array): Uint8Array {
    return hmacSha256(this.#keys.lookup.reveal(), bytes);
  }

  /** Creates any missing keys of an epoch, with the signing key as generation 1. {@link refresh} after the commit. */
  async createEpochKeys(tx: Tx, epoch: number, createdAt: number): Promise<void> {
    await this.createSigningKey(tx, { epoch, generation: 1 }, createdAt);
    const nameOf = (kind: NodeKeyKind): KeyName => ({ kind, epoch, generation: 1 });
    for (const kind of ['sealing', 'reshare'] as const) {
      const pair = generateSealingKeyPair(this.rng);
      const seed = pair.seed();
      await this.#insert(tx, nameOf(kind), seed.reveal(), pair.publicKey, createdAt);
      seed.wipe();
    }
    for (const kind of ['storage', 'kem', 'reshare-kem'] as const) {
      const secret = SecretBytes.random(this.rng, KEY_BYTES);
      await this.#insert(tx, nameOf(kind), secret.reveal(), null, createdAt);
      secret.wipe();
    }
  }

  /**
   * Creates the signing key of one generation, counted from 1. Call {@link refresh} after the commit.
   *
   * @returns The public key, or null if the key already existed.
   */
  async createSigningKey(tx: Tx, name: Omit<KeyName, 'kind'>, createdAt: number): Promise<Uint8Array | null> {
    const seed = SecretBytes.random(this.rng, KEY_BYTES);
    const { publicKey } = signingKeyPairFromSeed(seed.reveal());
    const isNew = await this.#insert(tx, { kind: 'signing', ...name }, seed.reveal(), publicKey, createdAt);
    seed.wipe();
    return isNew ? publicKey : null;
  }

  /** Erases keys of a past epoch, which makes its data unreadable. Call {@link refresh} after the commit. */
  async eraseEpochKeys(tx: Tx, epoch: number, kinds: readonly NodeKeyKind[] = NODE_KEY_KINDS): Promise<void> {
    await deleteEpochKeys(tx, epoch, kinds);
  }

  async #insert(
    tx: Tx,
    name: KeyName,
    secret: Uint8Array,
    publicKey: Uint8Array | null,
    createdAt: number,
  ): Promise<boolean> {
    const wrapped = sealAead(this.#keys.wrapping.reveal(), secret, nodeKeyAad(name), this.rng);
    return insertNodeKey(tx, { ...name, wrapped, public_key: publicKey, created_at: createdAt });
  }

  #atRest(epoch: number | 'none'): SecretBytes {
    return epoch === 'none' ? this.#keys.own : this.#get(epoch, 'storage');
  }

  #signing(epoch: number): ReadonlyMap<number, SigningKey> {
    const keys = this.#keys.epochs.get(epoch)?.signing;
    if (keys === undefined || keys.size === 0) throw new Error(`node has no signing key of epoch ${epoch}`);
    return keys;
  }

  #get<Kind extends Exclude<NodeKeyKind, 'signing'>>(epoch: number, kind: Kind): NonNullable<EpochKeys[Kind]> {
    const key = this.#keys.epochs.get(epoch)?.[kind];
    if (key === undefined) throw new Error(`node has no ${kind} key of epoch ${epoch}`);
    return key;
  }
}
