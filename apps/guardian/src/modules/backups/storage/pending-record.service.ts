import { Injectable } from '@nestjs/common';
import { backupIdField, type ParsedStatement, type RecordSubject, statementIdField } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { BackupRepository } from './backup.repository.js';

const PREFIXES = { backup: 'pending-history/', claim: 'pending-claim/' } as const;
const LOCKED = '{"isLocked":true';
const PAGE = 500;

const pendingState = z.object({
  /** Whether the record is so incomplete that this node neither releases nor erases. */
  isLocked: z.boolean(),
  /** Id of the statement that made the record pending, so that a fetch which began earlier does not settle it. */
  cause: z.string(),
  /** The guardians that reported in the last attempt, and its time. */
  tried: z.object({ reporters: z.array(z.int()), at: z.int() }).nullable(),
});
type PendingState = z.infer<typeof pendingState>;

/** A {@link RecordSubject} whose id comes from a database row. */
interface Subject {
  readonly kind: RecordSubject['kind'];
  readonly id: string;
}

export interface PendingRecord extends PendingState {
  readonly subject: RecordSubject;
}

/** The durable queue of records that this node still has to fetch, one setting each. */
@Injectable()
export class PendingRecordService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly settings: SettingsRepository,
    private readonly backups: BackupRepository,
  ) {}

  save(tx: Tx, subject: Subject, { isLocked, cause, tried }: PendingState): Promise<void> {
    return this.settings.save(tx, nameOf(subject), JSON.stringify({ isLocked, cause, tried }));
  }

  /** Requests another fetch. */
  async add(tx: Tx, subject: Subject, cause: string): Promise<void> {
    const isLocked = (await this.#find(tx, subject))?.isLocked ?? false;
    await this.save(tx, subject, { isLocked, cause, tried: null });
  }

  /** Requests a fetch if a statement's parcels are sealed to an epoch key this node lacks; peers reseal them. */
  async addIfUnreadable(tx: Tx, subject: Subject, { id, body }: ParsedStatement): Promise<void> {
    const config = (await this.federation.current()).findEpoch(body.epoch);
    if (config !== null && (this.federation.findSelf(config) === null || !this.keystore.opensEpoch(body.epoch)))
      await this.add(tx, subject, id);
  }

  /** Records the outcome of a fetch (null if nothing is missing). A fetch that was requested meanwhile stays pending. */
  async settle(tx: Tx, { subject, cause }: PendingRecord, left: Omit<PendingState, 'cause'> | null): Promise<void> {
    const stored = await this.#find(tx, subject);
    if (stored !== null && stored.cause !== cause)
      await this.save(tx, subject, { ...stored, isLocked: left?.isLocked ?? false });
    else if (left === null) await this.settings.remove(tx, nameOf(subject));
    else await this.save(tx, subject, { ...left, cause });
  }

  /** @param after - Id of the last subject of the previous page, or empty. */
  async page(kind: Subject['kind'], after: string, limit: number): Promise<PendingRecord[]> {
    return (await this.settings.page(PREFIXES[kind], after, limit)).map(({ key, value }) => {
      const id = key.slice(PREFIXES[kind].length);
      const subject =
        kind === 'backup' ? { kind, id: backupIdField.parse(id) } : { kind, id: statementIdField.parse(id) };
      return { subject, ...pendingState.parse(JSON.parse(value)) };
    });
  }

  /** @returns The ids of those subjects whose records are locked. */
  async findLocked(reader: Reads, subjects: readonly Subject[]): Promise<ReadonlySet<string>> {
    const values = await this.settings.findEach(subjects.map(nameOf), reader);
    return new Set(subjects.filter((_, at) => values[at]?.startsWith(LOCKED) === true).map(({ id }) => id));
  }

  /** Number of backups and claims for which this node releases nothing because their records are incomplete. */
  async countLocked(): Promise<number> {
    return (await this.settings.count(PREFIXES.backup, LOCKED)) + (await this.settings.count(PREFIXES.claim, LOCKED));
  }

  /** Adds every copied backup, once. Databases without the setting can hold copies that came without their records. */
  async addEarlierCopies(): Promise<void> {
    if ((await this.settings.find('earlier-copies-listed')) !== null) return;
    for (let after: string | undefined = ''; after !== undefined;) {
      const ids: string[] = await this.backups.pageCopied(this.db, after, PAGE);
      await this.db.write(async (tx) => {
        for (const id of ids) await this.add(tx, { kind: 'backup', id }, '');
        if (ids.length === 0) await this.settings.save(tx, 'earlier-copies-listed', '1');
      });
      after = ids.at(-1);
    }
  }

  async #find(tx: Tx, subject: Subject): Promise<PendingState | null> {
    const value = await this.settings.find(nameOf(subject), tx);
    return value === null ? null : pendingState.parse(JSON.parse(value));
  }
}

const nameOf = ({ kind, id }: Subject) => `${PREFIXES[kind]}${id}` as const;
