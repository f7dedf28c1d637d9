import { join } from 'node:path';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import { z } from 'zod';
import { RNG } from '../clock/rng.js';
import { NodeConfig } from '../config/node-config.js';
import { Database, type Reads, type Tx } from '../database/index.js';
import { findJsonFile, writeFileAtomically } from '../files/atomic-file.js';
import { LOG, type Log } from '../logging/logger.js';
import { problem } from '../problem/index.js';
import { SettingsRepository } from '../settings/settings.repository.js';
import { codeOf } from '../system-fault.js';
import type { RepeatingTask } from '../tasks/repeating-task.js';
import { TaskRegistry } from '../tasks/task-registry.js';

/** The start counter that is kept outside the database. */
const StartFile = z.strictObject({
  /** Random id of the folder. Several folders can share one database. */
  folder: z.string().regex(/^[A-Za-z0-9_-]{22}$/),
  count: z.int().positive(),
});

const START_FILE = 'starts.json';

/** @throws StartError `CONFIG_INVALID` if the file is damaged. */
export const findStartFile = (folder: string) => findJsonFile(join(folder, START_FILE), StartFile);

const ROLLBACK_SETTING = 'database-put-back';
/** The stored marker of a rollback or restore. */
const RollbackNote = z.strictObject({
  /** When an operator restored a share file, in milliseconds since the Unix epoch; null for a plain rollback. */
  restoredAt: z.number().nullable(),
  /** Id of the node's instance claim; null before it has made one. */
  claimId: z.string().nullable(),
});
type RollbackNote = z.infer<typeof RollbackNote>;

const encodeNote = (note: RollbackNote): string => JSON.stringify(note);

/** Encodes the marker that a restore writes. */
export const noteOfRestore = (restoredAt: number): string => encodeNote({ restoredAt, claimId: null });
const FAILED = 'cannot increment the start counter';
const EVERY_MS = 3_600_000;
/** Retry delay if the disk was full at start. */
const RETRY_MS = 60_000;

/**
 * Detects a database that was rolled back to an earlier state (docs/protocol/replication.md). A counter is kept both in
 * the database and in a file in the node's folder, and is incremented at start, at stop and every hour. A database
 * whose counter is behind the file's has lost statements that the node signed.
 * The file is read first and written last, so a crash between the two writes causes no false alarm, and a rollback to
 * before the last increment is always detected. Two cases are not detected: a rollback of the whole folder, and a crash
 * followed by a rollback within the same hour.
 */
@Injectable()
export class RollbackService implements OnModuleInit {
  readonly #task: RepeatingTask;
  readonly #listeners: (() => void)[] = [];
  #isRolledBack = false;
  /** Whether the marker is stored, as far as this process knows. */
  #isNoted = false;

  constructor(
    private readonly config: NodeConfig,
    private readonly database: Database,
    private readonly settings: SettingsRepository,
    @Inject(RNG) private readonly rng: Rng,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.raise(),
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, FAILED),
    });
    // An unavailable database must not block shutdown.
    taskRegistry.onShutdown('close', () =>
      this.raise().catch((error: unknown) => this.log.error({ err: error }, FAILED)),
    );
  }

  async onModuleInit(): Promise<void> {
    await this.#compare();
    // A full disk must prevent neither the start nor the detection.
    const isRaised = await this.raise().then(
      () => true,
      (error: unknown) => {
        if (!['DISK_FULL', 'ENOSPC'].includes(codeOf(error))) throw error;
        this.log.error({ err: error }, FAILED);
        return false;
      },
    );
    this.#task.poke(isRaised ? EVERY_MS : RETRY_MS);
  }

  /** Whether the node was rolled back or restored and is not yet released. It can serve reads, but is not ready. */
  get isRolledBack(): boolean {
    return this.#isRolledBack;
  }

  /** @returns The stored marker, or null. */
  async findNote(reader?: Reads): Promise<RollbackNote | null> {
    const text = await this.settings.find(ROLLBACK_SETTING, reader);
    return text === null ? null : RollbackNote.parse(JSON.parse(text));
  }

  /** Records an instance claim in the marker. As after a restore, the node is not ready until {@link release}. */
  async noteClaim(tx: Tx, claimId: string, now: number): Promise<void> {
    const { restoredAt } = (await this.findNote(tx)) ?? { restoredAt: now };
    await this.settings.save(tx, ROLLBACK_SETTING, encodeNote({ restoredAt, claimId }));
    if (this.#isRolledBack && this.#isNoted) return;
    tx.afterCommit(() => {
      [this.#isRolledBack, this.#isNoted] = [true, true];
      for (const listener of this.#listeners) listener();
    });
  }

  /** Registers a listener that is called whenever a rollback is detected, including at run time. */
  onRollback(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Adopts a rollback that another process of this guardian has detected or ended. */
  async reload(): Promise<void> {
    const before = this.#isNoted;
    const isNoted = (await this.settings.find(ROLLBACK_SETTING)) !== null;
    // If this process wrote the marker during the read, its own state is newer.
    if (isNoted === before || this.#isNoted !== before) return;
    [this.#isRolledBack, this.#isNoted] = [isNoted, isNoted];
    if (isNoted) for (const listener of this.#listeners) listener();
  }

  /**
   * Throws while the node is rolled back. Call it before signing anything on which the node must not equivocate.
   *
   * @throws ProblemError DATABASE_PUT_BACK.
   */
  async ensure(): Promise<void> {
    if (!this.#isRolledBack) return;
    // Another process of this guardian may have released it.
    if (this.#isNoted) this.#isRolledBack = (await this.settings.find(ROLLBACK_SETTING)) !== null;
    if (!this.#isRolledBack) return;
    const todo = 'it is ready again once other guardians have acknowledged it as a new instance';
    throw problem('DATABASE_PUT_BACK', `database of this node was rolled back: ${todo}`);
  }

  /** Removes the marker, so that the node can become ready. Returns whether there was one. */
  async release(tx: Tx): Promise<boolean> {
    const isReleased = await this.settings.remove(tx, ROLLBACK_SETTING);
    tx.afterCommit(() => {
      this.#isRolledBack = false;
    });
    return isReleased;
  }

  /** Compares the two counters without writing anything. */
  async #compare(): Promise<void> {
    const known = await findStartFile(this.config.folder);
    this.#isNoted = (await this.settings.find(ROLLBACK_SETTING)) !== null;
    const inDatabase = known === null ? 0 : Number((await this.settings.find(`starts/${known.folder}`)) ?? 0);
    this.#isRolledBack = this.#isNoted || inDatabase < (known?.count ?? 0);
  }

  /** Compares the two counters, then increments both. */
  async raise(): Promise<void> {
    const known = await findStartFile(this.config.folder);
    const folder = known?.folder ?? encodeBase64url(this.rng.bytes(16));
    const inFile = known?.count ?? 0;
    const count = await this.database.write((tx) => this.#raiseWithin(tx, folder, inFile));
    await writeFileAtomically(this.#file, `${JSON.stringify({ folder, count })}\n`);
  }

  /** Several processes may share it. */
  get #file(): string {
    return join(this.config.folder, START_FILE);
  }

  async #raiseWithin(tx: Tx, folder: string, inFile: number): Promise<number> {
    const inDatabase = Number((await this.settings.find(`starts/${folder}`, tx)) ?? 0);
    const isBehind = inDatabase < inFile;
    if (isBehind) {
      // An instance claimed before this rollback may have signed statements since, so a new claim is needed.
      const restoredAt = (await this.findNote(tx))?.restoredAt ?? null;
      await this.settings.save(tx, ROLLBACK_SETTING, encodeNote({ restoredAt, claimId: null }));
      this.log.error({ inDatabase, inFile }, 'database was rolled back: this node is not ready');
    }
    const isRolledBack = (await this.settings.find(ROLLBACK_SETTING, tx)) !== null;
    tx.afterCommit(() => {
      if (isBehind || (isRolledBack && !this.#isRolledBack)) for (const listener of this.#listeners) listener();
      this.#isRolledBack = isRolledBack;
      this.#isNoted = isRolledBack;
    });
    const count = Math.max(inDatabase, inFile) + 1;
    await this.settings.save(tx, `starts/${folder}`, String(count));
    return count;
  }
}
