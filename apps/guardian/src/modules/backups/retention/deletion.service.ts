import { Injectable } from '@nestjs/common';
import { type CommitFacts, deletionCovers, LIMITS, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { Reads, Tx } from '../../../platform/database/index.js';
import { isLive } from '../storage/backup-rows.js';
import { BackupRepository, type VersionRow } from '../storage/backup.repository.js';
import { findCommitFacts, type KnownCommit, listCommits } from '../storage/commit-facts.js';
import { StatementRepository } from '../../statements/statement.repository.js';

/** When a deletion was signed and received, in milliseconds since 1970. */
type DeletionTimes = Parameters<typeof deletionCovers>[0];

/** A version that is or was committed. */
interface Committed {
  readonly row: VersionRow;
  readonly commit: CommitFacts;
}

interface History {
  /** Newest first. */
  readonly versions: readonly Committed[];
  readonly commits: readonly KnownCommit[];
  /** The deletions signed by the current owner key. */
  readonly deletions: readonly DeletionTimes[];
}

/** Schedules and cancels erasures. Derived from the stored statements, so their arrival order does not matter. */
@Injectable()
export class DeletionService {
  constructor(
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
  ) {}

  /** Whether a deletion fails to cover the newest committed version. */
  async missesNewest(reader: Reads, backupId: string, deletion: DeletionTimes): Promise<boolean> {
    const [newest] = (await this.#read(reader, backupId)).versions;
    return newest !== undefined && !isCovered(newest, [deletion]);
  }

  /** Schedules erasure of the versions a deletion covers, not before `earliest` (Unix ms). Keeps an earlier date. */
  async schedule(tx: Tx, backupId: string, earliest: number): Promise<void> {
    await this.#schedule(tx, backupId, await this.#read(tx, backupId), earliest);
  }

  /** Like {@link schedule}, after added or backdated statements. Covers superseded versions, unfounded erasures. */
  async reschedule(tx: Tx, backupId: string, earliest: number): Promise<void> {
    const history = await this.#read(tx, backupId);
    const { versions, commits } = history;
    const [newest] = versions;
    if (newest === undefined) return;
    if (newest.row.delete_at !== null) await this.cancelUnfounded(tx, newest.row);
    await this.#schedule(tx, backupId, history, earliest);
    const oldest = Math.min(...versions.filter(({ row }) => isLive(row)).map(({ row }) => row.backup_version));
    // Versions that a former owner key replaced are kept, because that key may have been stolen.
    for (const { ownerKey, backupVersion, receivedAt } of commits)
      if (ownerKey === newest.row.owner_key && backupVersion > oldest)
        await this.backups.scheduleDrop(tx, backupId, backupVersion, receivedAt, earliest);
  }

  async #schedule(tx: Tx, backupId: string, { versions, deletions }: History, earliest: number): Promise<void> {
    for (const deletion of deletions) {
      const covered = versions.find((version) => isCovered(version, [deletion]));
      if (covered !== undefined)
        await this.backups.scheduleDrop(tx, backupId, covered.row.backup_version + 1, deletion.receivedAt, earliest);
    }
  }

  /**
   * Cancels the erasure of the newest version if no deletion covers it. Format 1 nodes applied a deletion to later
   * versions too.
   *
   * @returns Whether the erasure was cancelled.
   */
  async cancelUnfounded(tx: Tx, version: Pick<VersionRow, 'backup_id' | 'manifest_id'>): Promise<boolean> {
    const { versions, commits, deletions } = await this.#read(tx, version.backup_id);
    const [newest] = versions;
    if (newest?.row.manifest_id !== version.manifest_id || isCovered(newest, deletions)) return false;
    if (commits.some(({ backupVersion }) => backupVersion > newest.row.backup_version)) return false;
    await this.backups.amend(tx, version.manifest_id, { delete_at: null });
    return true;
  }

  /**
   * The later versions of which one must be held before a due version is erased. Empty if it is not replaced, or if the
   * owner has deleted it and that deletion has had its own delay.
   */
  async listNeededSuccessors(
    reader: Reads,
    due: Pick<VersionRow, 'backup_id' | 'backup_version'>,
    now: number,
  ): Promise<string[]> {
    const { versions, commits, deletions } = await this.#read(reader, due.backup_id);
    const effective = deletions.filter(({ receivedAt }) => receivedAt + LIMITS.ownerChangeSeconds * 1000 <= now);
    const deleted = versions.find((version) => isCovered(version, effective))?.row;
    const isOver = deleted !== undefined && (!isLive(deleted) || (deleted.delete_at ?? Infinity) <= now);
    if (isOver && deleted.backup_version >= due.backup_version) return [];
    return commits
      .filter(({ backupVersion }) => backupVersion > due.backup_version)
      .map(({ manifestId }) => manifestId);
  }

  async #read(reader: Reads, backupId: string): Promise<History> {
    const rows = await this.backups.listVersions(reader, backupId);
    const stored = await this.statements.list(reader, { backup_id: backupId }, ['commit', 'deletion']);
    const versions = rows.flatMap((row) => {
      const commit = row.committed_at === null ? null : findCommitFacts(stored, row.manifest_id);
      return commit === null ? [] : [{ row, commit }];
    });
    const deletions = stored
      .filter(({ type, signer_key: key }) => type === 'deletion' && key === versions[0]?.row.owner_key)
      .map(({ text, received_at: receivedAt }) => {
        return { issuedAt: parseEnvelopeOf(text, 'deletion').body.issuedAt, receivedAt };
      });
    return { versions, commits: listCommits(stored), deletions };
  }
}

const isCovered = ({ row, commit }: Committed, deletions: readonly DeletionTimes[]): boolean =>
  deletions.some((deletion) => deletionCovers(deletion, commit, row.committed_at ?? 0));
