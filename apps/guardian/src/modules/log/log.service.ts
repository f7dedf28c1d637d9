import { Injectable, Logger, type OnApplicationBootstrap } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, MerkleFrontier, signCheckpoint, utf8 } from '@wardkeep/crypto/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, together, type Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { type Priority, StatementStoreService } from '../statements/statement-store.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { LogRepository } from './log.repository.js';

/** Maximum leaves appended in one transaction. */
const BATCH = 512;
/** Delay before non-urgent statements are appended, so that they share a batch. */
const DEBOUNCE_MS = 500;
const RETRY_MS = 2000;

/** Called after this process has appended leaves, with their highest priority and the new size of the log. */
type AppendListener = (priority: Priority, size: number) => void;

type Appended = { readonly leaves: number; readonly size: number };

const PRIORITIES: readonly Priority[] = ['bulk', 'relayed', 'soon', 'at-once'];
const higherPriority = (one: Priority | null, other: Priority): Priority =>
  one !== null && PRIORITIES.indexOf(one) > PRIORITIES.indexOf(other) ? one : other;

/**
 * The node's append-only Merkle log (docs/protocol/replication.md; RFC 6962 hashing). Statements are durable once
 * recorded. This sequencer then assigns their leaf indexes in order and signs a checkpoint. A leaf is a statement's
 * envelope.
 */
@Injectable()
export class LogService implements OnApplicationBootstrap {
  private readonly logger = new Logger(LogService.name);
  private readonly listeners: AppendListener[] = [];
  private readonly task: RepeatingTask;
  /** The highest priority among statements that this process has recorded but not appended; null if there are none. */
  private priority: Priority | null = null;

  constructor(
    private readonly db: Database,
    private readonly rows: LogRepository,
    private readonly statements: StatementRepository,
    store: StatementStoreService,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    taskRegistry: TaskRegistry,
  ) {
    this.task = taskRegistry.create({
      work: () => this.integrate(),
      everyMs: null,
      retryMs: RETRY_MS,
      onFailure: (error) => this.logger.error({ err: error }, 'appending to the log failed'),
    });
    store.onRecorded((priority) => this.wake(priority));
  }

  onApplicationBootstrap(): void {
    // Statements recorded just before a crash have no leaf yet, and no peer has received them.
    this.wake('at-once');
  }

  onAppended(listener: AppendListener): void {
    this.listeners.push(listener);
  }

  /**
   * Resolves once every statement recorded before this call has a leaf that a checkpoint covers. Concurrent calls are
   * safe, because each batch is a transaction.
   */
  async integrate(): Promise<void> {
    // Every pull calls this, and nearly always there is nothing to open a transaction for.
    if (this.priority === null && !(await this.statements.hasUnnumbered(this.db))) return;
    const { priority } = this;
    this.priority = null;
    try {
      this.notify(priority ?? 'relayed', await this.appendAll(() => this.db.write((tx) => this.appendBatch(tx))));
    } catch (error) {
      if (priority !== null) this.priority = higherPriority(this.priority, priority);
      throw error;
    }
  }

  /**
   * Like {@link integrate}, but inside the recording transaction, so that statements and leaves become durable
   * together. Call it after the last statement is recorded.
   */
  async integrateWithin(tx: Tx): Promise<void> {
    const size = await this.appendAll(() => this.appendBatch(tx));
    tx.afterCommit(() => this.notify('soon', size));
  }

  /** Appends statements that another process of this guardian recorded before it crashed. */
  async appendOrphaned(): Promise<void> {
    // An append is already scheduled.
    if (this.priority !== null) return;
    if (await this.statements.hasUnnumbered(this.db)) this.wake('soon');
  }

  /** Number of leaves. */
  size(): Promise<number> {
    return this.rows.size();
  }

  /** Schedules an append: immediately for `at-once`, otherwise with the next batch. */
  private wake(priority: Priority): void {
    this.priority = higherPriority(this.priority, priority);
    this.task.poke(priority === 'at-once' ? 0 : DEBOUNCE_MS);
  }

  private notify(priority: Priority, size: number | null): void {
    if (size !== null) for (const listener of this.listeners) listener(priority, size);
  }

  /** Appends batches until none is left. Returns the new size of the log, or null if nothing was appended. */
  private async appendAll(append: () => Promise<Appended | null>): Promise<number | null> {
    for (let size: number | null = null; ;) {
      const batch = await append();
      size = batch?.size ?? size;
      if (batch === null || batch.leaves < BATCH) return size;
    }
  }

  private async appendBatch(tx: Tx): Promise<Appended | null> {
    const [state, rows] = await together([this.rows.findState(tx), this.statements.listUnnumbered(tx, BATCH)]);
    const last = rows.at(-1);
    if (last === undefined) return null;
    const frontier = state === null ? MerkleFrontier.empty() : MerkleFrontier.decode(decodeBase64url(state.frontier));
    const before = frontier.size;
    for (const row of rows) frontier.append(utf8(row.text));
    const [numbered] = await together([
      this.statements.number(tx, before, last.seq),
      this.saveState(tx, before, frontier),
    ]);
    if (numbered !== rows.length) throw new Error('statements changed while they were appended to the log');
    return { leaves: rows.length, size: frontier.size };
  }

  private async saveState(tx: Tx, before: number, frontier: MerkleFrontier): Promise<void> {
    const to = { size: frontier.size, frontier: encodeBase64url(frontier.encode()) };
    if (!(await this.rows.move(tx, before, to))) throw new Error('the log size changed during an append');
    const key = this.keystore.signingKey(this.keystore.newestEpoch);
    // The origin and key name in the signed checkpoints of this node's log.
    const name = `wardkeep/1/log/${encodeBase64url(key.publicKey)}`;
    const root = frontier.root();
    const note = signCheckpoint({ origin: name, size: frontier.size, root }, name, key);
    await this.rows.insertCheckpoint(tx, { size: frontier.size, root_hash: root, note, created_at: this.clock.now() });
  }
}
