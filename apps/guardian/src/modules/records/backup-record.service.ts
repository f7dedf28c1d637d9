import { Injectable } from '@nestjs/common';
import { earliest, statementOf } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import type { PlanKeyRow } from '../backups/policies/plan-key.repository.js';
import { PlanKeyService } from '../backups/policies/plan-key.service.js';
import { isLive } from '../backups/storage/backup-rows.js';
import { BackupRepository, type VersionRow } from '../backups/storage/backup.repository.js';
import { findCommitFacts, isStagedAsCommitted } from '../backups/storage/commit-facts.js';
import { OwnerHistoryRepository } from '../backups/storage/owner-history.repository.js';
import { VersionColumnsService } from '../backups/storage/version-columns.service.js';
import { VersionInviteService } from '../backups/storage/version-invite.service.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { BackupEntryService } from './backup-entry.service.js';
import type { CheckedEntry, CheckedRecord } from './record-entry.service.js';

/** How complete a record is on this node. */
export interface RecordOutcome {
  /** This node must neither release nor erase. */
  readonly isLocked: boolean;
  /** Nothing is left to fetch. */
  readonly isSettled: boolean;
}

interface BackupRecord extends CheckedRecord {
  /** From {@link BackupRecordService.openPlanKeys}. */
  readonly planKeys: readonly PlanKeyRow[];
}

/** The outcome of a merge, with the entries that only live intake can decide. */
interface Merged extends RecordOutcome {
  readonly record: BackupRecord;
  readonly rest: readonly CheckedEntry[];
}

/**
 * Merges a backup's record and derives the columns that cache it. Live handlers are not called, because they would
 * treat every statement as new.
 */
@Injectable()
export class BackupRecordService {
  constructor(
    private readonly db: Database,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly planKeys: PlanKeyService,
    private readonly columns: VersionColumnsService,
    private readonly backupEntries: BackupEntryService,
    private readonly histories: OwnerHistoryRepository,
    private readonly invites: VersionInviteService,
  ) {}

  /**
   * Merges a record. It can be repeated with more reports: statements are only added, and time bounds only narrow.
   *
   * @param isNew - Whether the record has never been complete here. Only then can a disagreement between witnesses lock
   *   it.
   */
  async merge(tx: Tx, record: BackupRecord, isNew: boolean, now: number): Promise<Merged> {
    const backupId = record.subject.id;
    await this.backupEntries.adoptOwnerKey(tx, record);
    const versions = (await this.backups.listVersions(tx, backupId)).filter(isLive);
    const [newest] = versions;
    if (newest === undefined) return { isLocked: false, isSettled: true, record, rest: [] };
    const rest = await this.backupEntries.save(tx, record, newest, versions, now);
    if (record.history !== undefined) await this.histories.add(tx, backupId, record.history);
    if (record.invited !== undefined) await this.invites.adopt(tx, versions, record.ownerKey, record.invited);
    const lacksPolicy = await this.#deriveVersions(tx, backupId, versions);
    await this.columns.refresh(tx, backupId);
    await this.#keepPlanKeys(tx, record, isNew);
    const isDisputed = record.ownerKey === null && record.reportedKeys.some((key) => key !== newest.owner_key);
    const isLocked = lacksPolicy || (isNew && isDisputed);
    return { isLocked, isSettled: !isLocked && record.ownerKey !== null && record.isDated, record, rest };
  }

  /** Opens the reported keys of plans. Call it before the merge's transaction. */
  async openPlanKeys({ entries }: CheckedRecord): Promise<PlanKeyRow[]> {
    const { epoch } = this.federation.ownPosition(await this.federation.current());
    const keys: PlanKeyRow[] = [];
    for (const { statement, planKeys } of entries) {
      if (statement.body.type !== 'policy' || planKeys.length === 0) continue;
      const policy = statementOf(statement.text, 'policy');
      const key = await this.planKeys.openCopy(policy, planKeys, this.keystore.openingKeys(epoch), epoch);
      if (key !== null) keys.push(key);
    }
    return keys;
  }

  /** Offers the rest to live intake, after the merge's transaction. Returns whether nothing has to be tried again. */
  async finish({ record, rest }: Merged): Promise<boolean> {
    const isDone = await this.backupEntries.settle(record.subject.id, rest);
    if (rest.length > 0) await this.db.write((tx) => this.#keepPlanKeys(tx, record));
    return isDone;
  }

  /**
   * Stores plan keys, except for plans that this node has erased or does not have. A new record takes the erased ones
   * too, because a node erases all plans with its last version, and a repair can bring it a later one.
   */
  async #keepPlanKeys(tx: Tx, { subject, planKeys }: BackupRecord, isNew = false): Promise<void> {
    if (planKeys.length === 0) return;
    const inForce = (await this.backups.listVersions(tx, subject.id)).filter(isLive).map((row) => row.policy_id);
    for (const key of planKeys) {
      const policy = await this.statements.findWithAttachments(tx, key.policy_id);
      if (policy !== null && (isNew || policy.attachments !== null || inForce.includes(key.policy_id)))
        await this.planKeys.store(tx, key);
    }
  }

  /** Gives each version its commit's status and time. True if the newest lacks its own policy. */
  async #deriveVersions(tx: Tx, backupId: string, versions: readonly VersionRow[]): Promise<boolean> {
    const stored = await this.statements.list(tx, { backup_id: backupId }, ['commit', 'policy']);
    let lacksPolicy: boolean | undefined;
    for (const { manifest_id: manifestId, status, receipt, committed_at: committedAt } of versions) {
      const commit = findCommitFacts(stored, manifestId);
      const acceptedAt = stored.find((row) => row.manifest_id === manifestId)?.received_at;
      if (commit === null || acceptedAt === undefined) continue;
      if (status === 'staged') {
        if (!stored.some((row) => row.manifest_id === manifestId && isStagedAsCommitted(receipt, row.text))) continue;
        const isOvertaken = lacksPolicy !== undefined;
        if (isOvertaken || !(await this.backups.transition(tx, manifestId, 'staged', 'committed', acceptedAt)))
          continue;
      }
      lacksPolicy ??= stored.every(({ id }) => id !== commit.policyId);
      await this.backups.amend(tx, manifestId, {
        committed_at: earliest(receipt === null ? commit.committedAt : acceptedAt, committedAt),
      });
    }
    return lacksPolicy ?? false;
  }
}
