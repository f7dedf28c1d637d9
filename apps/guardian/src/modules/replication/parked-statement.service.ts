import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { type PeerStatement, parseEnvelope, type ParsedStatement } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { AgreedClockService } from '../peers/agreed-clock.service.js';
import type { PeerOrigin, StatementOrigin } from '../statements/statement-handler.js';
import { refsOf } from '../statements/statement-refs.js';
import { StatementRegistryService } from '../statements/statement-registry.service.js';
import { StatementStoreService } from '../statements/statement-store.service.js';
import { StatementService } from '../statements/statement.service.js';
import { rejectionCode } from './rejections.js';
import { ParkedStatementRepository, type ParkedRow, type Referent } from './parked-statement.repository.js';
import { toWireStatement } from './shared-statement.service.js';
import { ReplicationLeaseService } from './replication-lease.service.js';

/** Rejections that can end when time passes, capacity is freed or a referenced statement arrives. */
const TEMPORARY_CODES = new Set([
  'ADMISSION_NEEDED',
  'BACKUP_NOT_FOUND',
  'CLAIM_NOT_FOUND',
  'CLAIMS_FULL',
  'CLOCK_SKEW',
  'INVITE_NOT_FOUND',
  'STATEMENTS_TOO_FAST',
  'VOTE_NOT_FOUND',
  'WILL_NOT_READY',
]);

/**
 * Quota per origin. A peer has one for its own statements and one for those that it relays, and clients share one. A
 * Byzantine peer, or an honest one relaying for it, therefore cannot evict statements of other origins.
 */
const MAX_PER_ORIGIN = 2000;
const MAX_CHARACTERS_PER_ORIGIN = 8 * 1024 * 1024;
/** Quota per signer within one origin. */
const MAX_PER_SIGNER = 64;
/** Longer than the lifetime of any claim. */
const RETENTION_MS = 400 * 86_400_000;
const RETRY_EVERY_MS = 60_000;
const RETRIED_AT_ONCE = 64;

/**
 * Stores statements that cannot be accepted yet and retries them, so that no rejection for lack of capacity or of a
 * referenced statement is final (docs/protocol/replication.md).
 */
@Injectable()
export class ParkedStatementService implements OnApplicationBootstrap {
  readonly #arrived: Referent[] = [];
  readonly #arrivals: RepeatingTask;
  readonly #rounds: RepeatingTask;
  #isDisputed: (epoch: number) => Promise<boolean> = async () => false;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly store: StatementStoreService,
    private readonly statements: StatementService,
    private readonly registry: StatementRegistryService,
    private readonly parked: ParkedStatementRepository,
    private readonly lease: ReplicationLeaseService,
    @Inject(LOG) private readonly log: Log,
    private readonly agreedClock: AgreedClockService,
    taskRegistry: TaskRegistry,
  ) {
    const onFailure = (error: unknown): void => this.log.error({ err: error }, 'cannot retry parked statements');
    this.#arrivals = taskRegistry.create({ work: () => this.#takeArrived(), everyMs: null, onFailure });
    this.#rounds = taskRegistry.create({ work: (signal) => this.#round(signal), everyMs: RETRY_EVERY_MS, onFailure });
  }

  onApplicationBootstrap(): void {
    this.store.onNew((statement) => this.#noteArrival(statement));
    this.#rounds.poke(RETRY_EVERY_MS);
  }

  /** Registers which epochs are parked. Any other future epoch blocks replication until this node enters it. */
  parkEpochs(isDisputed: (epoch: number) => Promise<boolean>): void {
    this.#isDisputed = isDisputed;
  }

  /** Parks a statement if the code of its rejection is temporary. Returns whether it is now stored. */
  async park(wire: PeerStatement, origin: PeerOrigin | 'client', code: string): Promise<boolean> {
    if (!TEMPORARY_CODES.has(code) && code !== 'WRONG_EPOCH') return false;
    const statement = parseEnvelope(wire.text);
    if (code === 'WRONG_EPOCH' && !(await this.#isDisputed(statement.body.epoch))) return false;
    if (this.registry.find(statement.body.type)?.comesWithParcel === true) return false;
    const attachments = wire.parcels === undefined ? null : JSON.stringify(wire.parcels);
    const { claimId, manifestId, backupId } = refsOf(statement);
    const row = {
      id: statement.id,
      origin,
      signer_key: statement.body.signer.key,
      // A parked claim waits for capacity, or for a guardian to admit it.
      claim_id: claimId,
      manifest_id: manifestId,
      backup_id: backupId,
      text: wire.text,
      attachments,
      size: wire.text.length + (attachments?.length ?? 0),
      parked_at: this.clock.now(),
    };
    await this.db.write(async (tx) => {
      if (await this.parked.insert(tx, row)) await this.#evict(tx, row.origin, row.signer_key);
    });
    return true;
  }

  /** Retries the statements that wait for a claim, version or backup that has just arrived. */
  async retryFor(referent: Referent): Promise<void> {
    for (const row of await this.parked.listFor(this.db, referent)) await this.#retry(row);
  }

  /** Drops the statements that wait for a claim that is no longer needed. */
  async forget(tx: Tx, claimId: string): Promise<void> {
    await this.parked.dropOn(tx, claimId);
  }

  async #evict(tx: Tx, origin: string, signerKey: string): Promise<void> {
    const ofSigner = { origin, signer_key: signerKey };
    if ((await this.parked.count(tx, ofSigner)) > MAX_PER_SIGNER) await this.parked.dropOldest(tx, ofSigner);
    for (;;) {
      const { many, size } = await this.parked.shareOf(tx, origin);
      if (many <= 1 || (many <= MAX_PER_ORIGIN && size <= MAX_CHARACTERS_PER_ORIGIN)) return;
      await this.parked.dropOldest(tx, { origin });
    }
  }

  #noteArrival(statement: ParsedStatement): void {
    const { claimId, manifestId, backupId } = refsOf(statement);
    const awaitedOn = this.registry.find(statement.body.type)?.awaitedOn;
    if (awaitedOn === undefined) return;
    if (awaitedOn === 'claim') this.#arrived.push({ claim_id: claimId });
    else this.#arrived.push({ manifest_id: manifestId }, { backup_id: backupId });
    this.#arrivals.poke();
  }

  async #takeArrived(): Promise<void> {
    // Fast path: usually nothing is parked, and every enrolment causes arrivals.
    const arrived = this.#arrived.splice(0);
    if (await this.parked.isEmpty(this.db)) return;
    for (const referent of arrived) await this.retryFor(referent);
  }

  async #round(signal: AbortSignal): Promise<void> {
    if (!(await this.lease.isHeld())) return;
    const now = await this.agreedClock.find();
    if (now !== null) await this.db.write((tx) => this.parked.dropOlder(tx, now - RETENTION_MS));
    for (let after = 0; !signal.aborted;) {
      const rows = await this.parked.page(this.db, after, RETRIED_AT_ONCE);
      // Under a wrong clock, a claim would be stored as expired.
      for (const row of rows) if (now !== null || parseEnvelope(row.text).body.type !== 'claim') await this.#retry(row);
      const last = rows.at(-1);
      if (last === undefined) return;
      after = last.seq;
    }
  }

  async #retry(row: ParkedRow): Promise<void> {
    const { seq, origin } = row;
    try {
      // Other guardians may have accepted it long ago.
      await this.statements.accept(toWireStatement(row), origin as StatementOrigin, 0);
    } catch (error) {
      const code = rejectionCode(error);
      if (TEMPORARY_CODES.has(code) || code === 'DISK_FULL' || code === 'WRONG_EPOCH') return;
      this.log.info({ origin, code, err: error }, 'parked statement was permanently rejected');
    }
    await this.db.write((tx) => this.parked.drop(tx, seq));
  }
}
