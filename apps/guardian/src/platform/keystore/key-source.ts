import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { encodeBase64url, type Rng, SecretBytes } from '@wardkeep/crypto/internal';
import type { KeySourceView, KeyVerification, NewKeySource } from '@wardkeep/operator';
import { z } from 'zod';
import type { NodeConfig } from '../config/node-config.js';
import { findJsonFile, writeFileAtomically } from '../files/atomic-file.js';
import { StartError } from '../start-error.js';
import { toStartError } from '../system-fault.js';
import { SerialQueue } from '../tasks/serial-queue.js';
import { keyProblem } from './key-problems.js';
import { holdsRootKey, moveToSecret, RootKey, saveRootKeyFile } from './root-key.js';
import {
  findDigest,
  isWrapped,
  readFormerPassphrase,
  readSecret,
  sizeOf,
  unwrapKey,
  wrapKey,
  WrappedKey,
} from './wrapped-key.js';

export const KEY_SOURCE_FILE = 'key-source.json';

const SourceFile = z.strictObject({
  version: z.literal(1),
  current: z.union([
    /** The key file. If `isSealed`, an operator has sealed the node, and only the console can unseal it. */
    z.strictObject({ kind: z.literal('file'), isSealed: z.boolean() }),
    WrappedKey,
  ]),
  /** A pending change, with the digests of the new secrets that have been confirmed. */
  next: z.strictObject({ nonce: z.string(), key: WrappedKey, verified: z.array(z.string()) }).nullable(),
});
type SourceFile = z.infer<typeof SourceFile>;

/** The state of a node without a `key-source.json`. */
const ORIGINAL: SourceFile = { version: 1, current: { kind: 'file', isSealed: false }, next: null };

/**
 * Protects the root key at rest with a key file, a passphrase or unseal keys. The root key itself never changes.
 * `key-source.json` records the source and is replaced atomically, so after an interrupted change either the old or the
 * new secrets unseal the node. An obsolete key file is deleted last, or at the next unseal if that fails.
 */
export class KeySource {
  readonly #queue = new SerialQueue();

  constructor(
    private readonly config: Pick<NodeConfig, 'folder' | 'keyFile'>,
    private readonly rng: Rng,
  ) {}

  async current(): Promise<SourceFile['current']> {
    return (await this.#read()).current;
  }

  /** Whether the node unseals automatically at start. */
  async opensAtStart(): Promise<boolean> {
    const current = await this.current();
    return current.kind === 'file' && !current.isSealed;
  }

  /**
   * @returns The root key, or null if the node starts sealed.
   * @throws StartError as `RootKey.load`, or `CONFIG_INVALID`.
   */
  async findAtStart(): Promise<RootKey | null> {
    return (await this.opensAtStart()) ? RootKey.load(this.config.keyFile) : null;
  }

  /**
   * Unwraps the root key with the passphrase or unseal keys as typed; a key file needs none.
   *
   * @throws ProblemError `UNSEAL_REFUSED`, `UNSEAL_KEY_MALFORMED`.
   */
  async open(secrets: readonly string[] = []): Promise<RootKey> {
    const current = await this.current();
    if (current.kind === 'file') return this.openWith([]);
    // This path never deletes a remaining key file, because it does not show that the typed passphrase works.
    const former = current.kind === 'passphrase' ? readFormerPassphrase(secrets[0] ?? '') : null;
    const root = former && (await unwrapKey(current, [former]).finally(() => former.wipe()));
    return root ?? this.openWith(secrets.map((text) => readSecret(current.kind, text)));
  }

  /** Like {@link open}, with parsed secrets. */
  async openWith(secrets: readonly SecretBytes[]): Promise<RootKey> {
    const current = await this.current();
    if (current.kind === 'file') return RootKey.load(this.config.keyFile);
    const root = await unwrapKey(current, secrets);
    if (root === null) throw keyProblem('UNSEAL_REFUSED', 'wrong passphrase or unseal keys');
    if (await this.#isKeyFileLeft(current)) await this.#removeKeyFile();
    return root;
  }

  /** Whether this source protects the given root key. */
  async keeps(root: RootKey): Promise<boolean> {
    const current = await this.current();
    return current.kind === 'file'
      ? (await holdsRootKey(this.config.keyFile, root)) === true
      : isWrapped(current, root);
  }

  /** Persists a manual seal for a node with a key file, which would otherwise unseal at its next start. */
  async markSealed(isSealed: boolean): Promise<void> {
    await this.#queue.run(async () => {
      const { current, ...rest } = await this.#read();
      if (current.kind === 'file' && current.isSealed !== isSealed)
        await this.#save({ ...rest, current: { ...current, isSealed } });
    });
  }

  /** @returns A view without secrets. */
  async describe(): Promise<KeySourceView> {
    const { current, next } = await this.#read();
    const size = current.kind === 'file' ? { needed: 0, count: 0 } : sizeOf(current);
    return {
      kind: current.kind,
      ...size,
      keyFileLeft: current.kind !== 'file' && (await this.#isKeyFileLeft(current)),
      change: next && {
        nonce: next.nonce,
        kind: next.key.kind,
        ...sizeOf(next.key),
        verified: next.verified.length,
      },
    };
  }

  /**
   * Starts a change of source. A change to a key file completes immediately. Otherwise the `present` secrets stay valid
   * until every new one is confirmed with {@link verify}. Returns the new unseal keys, if any.
   *
   * @throws ProblemError `KEY_CHANGE_PENDING`, `KEY_FILE_TAKEN`, `KEY_FILE_UNUSABLE`, or as {@link open}.
   */
  change(present: readonly string[], wanted: NewKeySource): Promise<readonly string[]> {
    return this.#queue.run(async () => {
      const { current, next } = await this.#read();
      if (next !== null)
        throw keyProblem('KEY_CHANGE_PENDING', 'another change is in progress: verify or cancel it first');
      const root = await this.open(present);
      try {
        if (wanted.kind === 'file') {
          await this.#makeKeyFile(root);
          await this.#save(ORIGINAL);
          return [];
        }
        const { wrapped, unsealKeys } = await wrapKey(root, wanted, this.rng);
        const nonce = encodeBase64url(this.rng.bytes(16));
        await this.#save({ version: 1, current, next: { nonce, key: wrapped, verified: [] } });
        return unsealKeys;
      } finally {
        root.wipe();
      }
    });
  }

  /**
   * Confirms one new secret. Confirming the last one completes the change and invalidates the old secrets.
   *
   * @throws ProblemError `KEY_CHANGE_OVER`, `UNSEAL_REFUSED` if it is not one of the new secrets,
   *   `UNSEAL_KEY_MALFORMED`.
   */
  verify({ nonce, secret: typed }: KeyVerification): Promise<void> {
    return this.#queue.run(async () => {
      const { current, next } = await this.#ofChange(nonce);
      const { key } = next;
      const secret = readSecret(key.kind, typed);
      const name = key.kind === 'passphrase' ? await this.#passphraseOf(key, secret) : findDigest(key, secret);
      secret.wipe();
      if (name === null) throw keyProblem('UNSEAL_REFUSED', 'this is not one of the new keys');
      const verified = [...new Set([...next.verified, name])];
      if (verified.length < sizeOf(key).count) {
        await this.#save({ version: 1, current, next: { ...next, verified } });
        return;
      }
      await this.#save({ version: 1, current: key, next: null });
      if (current.kind === 'file') await this.#removeKeyFile();
    });
  }

  /**
   * Cancels a pending change, which invalidates its secrets.
   *
   * @throws ProblemError `KEY_CHANGE_OVER`.
   */
  cancel(nonce: string): Promise<void> {
    return this.#queue.run(async () => {
      const { current } = await this.#ofChange(nonce);
      await this.#save({ version: 1, current, next: null });
    });
  }

  async #passphraseOf(key: WrappedKey, secret: SecretBytes): Promise<'passphrase' | null> {
    const root = await unwrapKey(key, [secret]);
    root?.wipe();
    return root === null ? null : 'passphrase';
  }

  async #ofChange(nonce: string) {
    const { current, next } = await this.#read();
    if (next?.nonce !== nonce) throw keyProblem('KEY_CHANGE_OVER', 'this change was already completed or cancelled');
    return { current, next };
  }

  async #makeKeyFile(root: RootKey): Promise<void> {
    const { keyFile } = this.config;
    try {
      await saveRootKeyFile(keyFile, root);
    } catch (cause) {
      const fault = toStartError(cause, 'it cannot be written');
      if (!(fault instanceof StartError)) throw cause;
      if (fault.code !== 'KEY_FILE_INVALID')
        throw keyProblem('KEY_FILE_UNUSABLE', `${keyFile} cannot be used: ${fault.message}`);
      throw keyProblem('KEY_FILE_TAKEN', `${keyFile} is not the key of this node: move it away, then try again`);
    }
  }

  /** Whether the key file still holds the root key that is now wrapped. An unreadable file does not count. */
  async #isKeyFileLeft(key: WrappedKey): Promise<boolean> {
    const bytes = await readFile(this.config.keyFile).catch(() => null);
    if (bytes === null) return false;
    const found = new RootKey(moveToSecret(bytes));
    const isLeft = isWrapped(key, found);
    found.wipe();
    return isLeft;
  }

  /** The key file may be on a read-only mount. {@link describe} then reports that it is still there. */
  async #removeKeyFile(): Promise<void> {
    await rm(this.config.keyFile, { force: true }).catch(() => undefined);
  }

  async #read(): Promise<SourceFile> {
    return (await findJsonFile(join(this.config.folder, KEY_SOURCE_FILE), SourceFile)) ?? ORIGINAL;
  }

  async #save(file: SourceFile): Promise<void> {
    await writeFileAtomically(join(this.config.folder, KEY_SOURCE_FILE), `${JSON.stringify(file, null, 2)}\n`);
  }
}
