import { access, constants } from 'node:fs/promises';
import { Inject, Injectable } from '@nestjs/common';
import { NodeConfig } from '../config/node-config.js';
import { toDatabaseError } from '../database/database-error.js';
import { Database, kysely } from '../database/index.js';
import { STORAGE_FAULTS, type StorageFault } from '../database/storage-fault.js';
import { countStorageFaults } from '../database/write-queue.js';
import { SettingsRepository } from '../settings/settings.repository.js';
import { codeOf } from '../system-fault.js';

/** How long a successful write check is cached on PostgreSQL. Several monitors may poll every few seconds. */
const SUCCESS_TTL_MS = 10_000;
/** How long a failed write check is cached. */
const RETRY_MS = 1000;
/** Nobody waits longer for a check, so that a monitor gets a response while connections hang. */
const DEADLINE_MS = 3000;
/** A check that is still running after this time has failed. */
const HUNG_MS = 60_000;
/** With less, small writes succeed now and then, in the space that the truncated log has freed. */
const MIN_FREE_BYTES = 1024 * 1024;

interface Config extends Pick<NodeConfig, 'database'> {
  readonly file: Pick<NodeConfig['file'], 'freeBytesFloor'>;
}

const faultOf = (error: unknown): StorageFault =>
  STORAGE_FAULTS.find((code) => code === codeOf(toDatabaseError(error))) ?? 'DATABASE_UNAVAILABLE';

/**
 * Checks that the database is readable and writable. Reads alone would succeed on a replica, a full or read-only disk,
 * or a table that another user owns. Regular writes would wear a memory card, so on SQLite it examines the file and its
 * disk, and writes only at first and after a write has failed.
 */
@Injectable()
export class DatabaseReadiness {
  #write: { readonly at: number; readonly faults: number; readonly fault: StorageFault | null } | undefined;
  #checking: { readonly since: number; readonly done: Promise<void> } | undefined;
  #fault: StorageFault | null = null;
  #freeBytes = Number.POSITIVE_INFINITY;

  constructor(
    private readonly database: Database,
    private readonly settings: SettingsRepository,
    @Inject(NodeConfig) private readonly config: Config,
  ) {}

  /** Why the node could not store a new backup or claim at the last check. Unlike a fault, it includes the reserved space. */
  get obstacle(): StorageFault | null {
    return this.#fault ?? (this.#freeBytes < this.config.file.freeBytesFloor ? 'DISK_FULL' : null);
  }

  /** @returns Whether the database can be read and written, and responds in time. */
  async check(): Promise<boolean> {
    return (await this.#refresh()) && this.#fault === null;
  }

  /** @returns Null if the database can be read and written. A busy machine is no fault: a late check leaves the last result. */
  async findFault(): Promise<StorageFault | null> {
    await this.#refresh();
    return this.#fault;
  }

  /** @returns Whether the check ended in time. */
  #refresh(): Promise<boolean> {
    const { since, done } = (this.#checking ??= {
      since: performance.now(),
      done: this.#examine()
        .catch(faultOf)
        .then((fault) => {
          this.#fault = fault;
          this.#checking = undefined;
        }),
    });
    if (performance.now() - since > HUNG_MS) this.#fault = 'DATABASE_UNAVAILABLE';
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, DEADLINE_MS, false);
      void done.then(() => resolve(true)).finally(() => clearTimeout(timer));
    });
  }

  async #examine(): Promise<StorageFault | null> {
    const { database: location } = this.config;
    // SQLite keeps writing to a file that was deleted.
    if (location.provider === 'sqlite') await access(location.path, constants.W_OK);
    await this.database.exists(kysely.selectNoFrom((eb) => eb.lit(1).as('one')));
    this.#freeBytes = await this.database.freeBytes();
    return this.#freeBytes < MIN_FREE_BYTES ? 'DISK_FULL' : this.#findWriteFault();
  }

  async #findWriteFault(): Promise<StorageFault | null> {
    const last = this.#write;
    if (last !== undefined) {
      const age = performance.now() - last.at;
      const isFresh = this.database.provider === 'sqlite' || age < SUCCESS_TTL_MS;
      if (last.fault === null ? isFresh && last.faults === countStorageFaults() : age < RETRY_MS) return last.fault;
    }
    const faults = countStorageFaults();
    const fault = await this.database
      .write((tx) => this.settings.save(tx, 'last-write-check', String(Math.round(performance.now()))))
      .then(() => null, faultOf);
    this.#write = { at: performance.now(), faults, fault };
    return fault;
  }
}
