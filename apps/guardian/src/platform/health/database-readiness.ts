import { type Database, kysely } from '../database/index.js';
import type { SettingsRepository } from '../settings/settings.repository.js';

/** How long a successful write check is cached. Several monitors may poll every few seconds. */
const SUCCESS_TTL_MS = 10_000;
/** How long a failed write check is cached. */
const RETRY_MS = 1000;
/** A database that takes longer counts as failed, so that a monitor gets a response while connections hang. */
const DEADLINE_MS = 3000;

/**
 * Checks that the database is readable and writable. Reads alone would succeed on a replica, a full or read-only disk,
 * or a table that another user owns.
 */
export class DatabaseReadiness {
  #checkedAt = Number.NEGATIVE_INFINITY;
  #isWritable = false;
  #checking: Promise<boolean> | undefined;

  constructor(
    private readonly database: Database,
    private readonly settings: SettingsRepository,
  ) {}

  /** @returns Whether the database is readable now and was writable moments ago. */
  check(): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, DEADLINE_MS, false);
      void this.#canReadAndWrite()
        .then(resolve, () => resolve(false))
        .finally(() => clearTimeout(timer));
    });
  }

  async #canReadAndWrite(): Promise<boolean> {
    const isReadable = await this.database.exists(kysely.selectNoFrom((eb) => eb.lit(1).as('one')));
    return isReadable && (await this.#canWrite());
  }

  async #canWrite(): Promise<boolean> {
    const ttlMs = this.#isWritable ? SUCCESS_TTL_MS : RETRY_MS;
    if (performance.now() - this.#checkedAt < ttlMs) return this.#isWritable;
    return (this.#checking ??= this.#tryToWrite());
  }

  async #tryToWrite(): Promise<boolean> {
    try {
      await this.database.write((tx) =>
        this.settings.save(tx, 'last-write-check', String(Math.round(performance.now()))),
      );
      this.#isWritable = true;
    } catch {
      // Requests would fail for the same reason, and they report it.
      this.#isWritable = false;
    } finally {
      this.#checkedAt = performance.now();
      this.#checking = undefined;
    }
    return this.#isWritable;
  }
}
