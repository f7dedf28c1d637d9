import { Injectable } from '@nestjs/common';
import { claimableVersions, type ClaimKind, type HeldVersion } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { type Reads, together } from '../../../platform/database/index.js';
import { type OverrideRow, OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { listCommits } from '../../backups/storage/commit-facts.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { overriddenKeysOf } from './owner-actions.js';
import { isManifestIntact, ownerKeyOf, groupByBackup } from './stored-backup.js';

const OWNER_STATEMENT_TYPES = ['commit', 'policy', 'deletion'] as const;

/** The stored history of some backups, as one kind of claim sees it. */
export interface BackupHistory {
  /** The owners' commits, policies and deletions. */
  readonly statements: readonly StatementRow[];
  readonly overrides: readonly OverrideRow[];
  /** The manifest ids of the claimable versions, by backup id. */
  readonly claimable: ReadonlyMap<string, readonly string[]>;
}

/** Finds a backup's claimable versions with the protocol's `claimableVersions`, including other identities' ones. */
@Injectable()
export class ClaimableVersionsService {
  constructor(
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly overrides: OwnerKeyOverrideRepository,
  ) {}

  async readHistory(reader: Reads, backupIds: readonly string[], kind: ClaimKind): Promise<BackupHistory> {
    const [committed, statements, overrides] = await together([
      this.backups.listCommitted(reader, backupIds),
      this.statements.list(reader, { backup_id: backupIds }, OWNER_STATEMENT_TYPES),
      this.overrides.list(reader, backupIds, kind),
    ]);
    return { statements, overrides, claimable: this.select(backupIds, committed, statements, overrides) };
  }

  private select(
    backupIds: readonly string[],
    committed: Awaited<ReturnType<BackupRepository['listCommitted']>>,
    statements: readonly StatementRow[],
    overrides: readonly OverrideRow[],
  ): BackupHistory['claimable'] {
    const rows = groupByBackup(committed);
    const commits = groupByBackup(statements);
    const overriding = groupByBackup(overrides);
    const now = this.clock.now();
    return new Map(
      backupIds.map((backupId) => {
        const known = listCommits(commits.get(backupId) ?? []);
        const commitOf = (id: string) => known.find(({ manifestId }) => manifestId === id);
        const held = (rows.get(backupId) ?? []).map((row) => ({
          manifestId: row.manifest_id,
          backupVersion: row.backup_version,
          madeBy: isManifestIntact(row) ? ownerKeyOf(row.manifest) : (commitOf(row.manifest_id)?.ownerKey ?? ''),
          // The receipts give the real time of a commit that reached this node late.
          committedAt: Math.min(row.committed_at ?? 0, commitOf(row.manifest_id)?.committedAt ?? Infinity),
        }));
        const isHeld = ({ manifestId }: HeldVersion): boolean => held.some((each) => each.manifestId === manifestId);
        // A version that was lost, not transferred or erased still supersedes earlier ones.
        const absent = known
          .map((commit) => ({ ...commit, madeBy: commit.ownerKey }))
          .filter(
            (commit) => !isHeld(commit) && held.some(({ backupVersion }) => backupVersion < commit.backupVersion),
          );
        const claimable = claimableVersions(
          [...held, ...absent],
          overriddenKeysOf(overriding.get(backupId) ?? []),
          now,
        );
        return [backupId, claimable.filter(isHeld).map(({ manifestId }) => manifestId)];
      }),
    );
  }
}
