// Seals and unseals all processes of a guardian together, through a setting in their shared database (docs/adr/database.md).
import { encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import type { Database } from '../platform/database/index.js';
import type { KeySource, RootKey } from '../platform/keystore/index.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';

/** Seals and unseals this process only. */
interface LocalSeal {
  isSealed(): boolean;
  seal(): void;
  open(root: RootKey): Promise<void>;
}

/**
 * The setting is `sealed ID` or `opened ID PROOF`, with a random id for each seal. The proof is derived from the root key, so that
 * write access to the database is not enough to undo a seal.
 */
export class SharedSeal {
  readonly #settings: SettingsRepository;
  /** The seal that closed this process. Only its end opens the process again, so an earlier proof cannot be replayed. */
  #closedBy: string | null = null;
  #isUnsaved = false;
  /** The seal that an operator has ended in this process. A read that began before that may still show it. */
  #ended: string | null = null;

  constructor(
    private readonly database: Database,
    private readonly source: KeySource,
    private readonly rng: Rng,
    private readonly local: LocalSeal,
  ) {
    this.#settings = new SettingsRepository(database);
  }

  /** Whether a process with a key file must start sealed, because the guardian was sealed while it was stopped. */
  async isSealedAtStart(): Promise<boolean> {
    this.#closedBy = sealIdOf(await this.#settings.find('seal'));
    return this.#closedBy !== null;
  }

  /** Records that an operator has sealed this process. If the write fails, {@link follow} repeats it. */
  async begin(): Promise<void> {
    this.#closedBy = encodeBase64url(this.rng.bytes(16));
    this.#isUnsaved = true;
    await this.#save();
  }

  /** Unseals this process for an operator, and ends the seal for the others. */
  async end(root: RootKey): Promise<void> {
    const id = sealIdOf(await this.#settings.find('seal'));
    const opened = id === null ? null : openedText(id, root);
    this.#ended = id;
    await this.local.open(root);
    [this.#closedBy, this.#isUnsaved] = [null, false];
    if (id === null || opened === null) return;
    await this.database.write(async (tx) => {
      // A seal that began in the meantime stays.
      if (await this.#settings.remove(tx, 'seal', `sealed ${id}`)) await this.#settings.save(tx, 'seal', opened);
    });
  }

  /** Seals or unseals this process to match the setting. */
  async follow(setting: string | null): Promise<'sealed' | 'open'> {
    const id = sealIdOf(setting);
    if (this.#isUnsaved) {
      await this.#save();
    } else if (this.local.isSealed()) {
      await this.#reopen(setting);
    } else if (id !== null && id !== this.#ended) {
      this.#closedBy = id;
      this.local.seal();
    }
    return this.local.isSealed() ? 'sealed' : 'open';
  }

  /** Only with a key file: a passphrase and unseal keys never pass through the database. */
  async #reopen(setting: string | null): Promise<void> {
    const id = this.#closedBy;
    if (id === null || setting?.startsWith(`opened ${id} `) !== true) return;
    if ((await this.source.current()).kind !== 'file') return;
    const root = await this.source.open();
    if (setting !== openedText(id, root)) {
      root.wipe();
      return;
    }
    await this.local.open(root);
    await this.source.markSealed(false);
  }

  async #save(): Promise<void> {
    const id = this.#closedBy;
    await this.database.write((tx) => this.#settings.save(tx, 'seal', `sealed ${String(id)}`));
    if (this.#closedBy === id) this.#isUnsaved = false;
  }
}

const sealIdOf = (setting: string | null): string | null => /^sealed (\S+)$/.exec(setting ?? '')?.[1] ?? null;

const openedText = (id: string, root: RootKey): string =>
  `opened ${id} ${encodeBase64url(root.derive(`unseal/${id}`).reveal())}`;
