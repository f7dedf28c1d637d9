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
/** A database that takes longer counts as failed, so that a monitor gets a response while connections hang. */
const DEADLINE_MS = 3000;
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
  #checking: Promise<StorageFault | null> | undefined;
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

  async check(): Promise<boolean> {
    return (await this.findFault()) === null;
  }

  /** @returns Null if the database can be read and written. */
  async findFault(): Promise<StorageFault | null> {
    const checking = (this.#checking ??= this.#examine()
      .catch(faultOf)
      .finally(() => {
        this.#checking = undefined;
      }));
    this.#fault = await new Promise<StorageFault | null>((resolve) => {
      const timer = setTimeout(() => resolve('DATABASE_UNAVAILABLE'), DEADLINE_MS);
      void checking.then(resolve).finally(() => clearTimeout(timer));
    });
    return this.#fault;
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
