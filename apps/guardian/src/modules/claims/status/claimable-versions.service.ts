import { Injectable } from '@nestjs/common';
import { claimableVersions, type HeldVersion } from '@wardkeep/protocol';
import { Clock } from '../../../platform/clock/clock.js';
import type { Reads } from '../../../platform/database/index.js';
import type { OverrideRow } from '../../backups/policies/owner-key-override.repository.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { listCommits } from '../../backups/storage/commit-facts.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { overriddenKeysOf } from './owner-actions.js';
import { isManifestIntact, ownerKeyOf, groupByBackup } from './stored-backup.js';

/** Finds a backup's claimable versions with the protocol's `claimableVersions`, including other identities' ones. */
@Injectable()
export class ClaimableVersionsService {
  constructor(
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
  ) {}

  /**
   * The manifest ids of the claimable versions by backup id, given the overrides for this kind of claim.
   *
   * @param history - Statements that include all commits of these backups, if the caller has already read them.
   */
  async of(
    reader: Reads,
    backupIds: readonly string[],
    overrides: readonly OverrideRow[],
    history?: readonly StatementRow[],
  ): Promise<ReadonlyMap<string, readonly string[]>> {
    const rows = groupByBackup(await this.backups.listCommitted(reader, backupIds));
    const commits = groupByBackup(history ?? (await this.statements.list(reader, { backup_id: backupIds }, 'commit')));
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
