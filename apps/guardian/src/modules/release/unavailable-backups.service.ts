import { Injectable } from '@nestjs/common';
import {
  backupsNeedingNewClaim,
  countedMatches,
  goneAfterMatch,
  isLockedByName,
  type LostBackup,
  mayLearnOfLosses,
  type UnavailableBackup,
  unavailableBackups,
} from '@wardkeep/protocol/internal';
import { Database, together } from '../../platform/database/index.js';
import { BackupRepository, type BackupRow } from '../backups/storage/backup.repository.js';
import { ClaimKindRegistry } from '../claims/claim-kind.registry.js';
import { lossViewerOf } from '../claims/status/changes-after-loss.js';
import type { ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { findHeader } from '../backups/storage/stored-backup.js';
import { InheritanceIdentityService } from '../inheritance/inheritance-identity.service.js';

/** Finds the backups that a claim cannot open, including erased and quarantined ones, which its snapshot omits. */
@Injectable()
export class UnavailableBackupsService {
  constructor(
    private readonly db: Database,
    private readonly backups: BackupRepository,
    private readonly kinds: ClaimKindRegistry,
    private readonly people: InheritanceIdentityService,
  ) {}

  /** The positions of an approved claim's names that are not searched. They reveal no backup. */
  async listUnconfirmedNames(snapshot: ClaimSnapshot): Promise<number[]> {
    const names = snapshot.state.approvedAt === null ? [] : await this.people.listNames(snapshot);
    return names.flatMap(({ searchedSince }, at) => (searchedSince === null ? at : []));
  }

  async list(snapshot: ClaimSnapshot, now: number): Promise<UnavailableBackup[]> {
    const { claim, state, backups, damaged } = snapshot;
    if (claim.lookup_tag === null) return [];
    if (!mayLearnOfLosses(claim.kind, state, now))
      return [...backupsNeedingNewClaim(state, backups), ...goneAfterMatch(state, backups, lossViewerOf(snapshot))];
    const tags = (await this.kinds.get(claim.kind).listTags?.(this.db, snapshot)) ?? [claim.lookup_tag];
    const unreadable = await together(damaged.map((manifestId) => this.backups.find(this.db, manifestId)));
    const ended = await together(tags.map((tag) => this.backups.listEnded(this.db, tag)));
    const rows = [...unreadable, ...ended.flat()].filter((row) => row !== null);
    return unavailableBackups(
      claim.kind,
      backups,
      rows.filter((row) => mayBeNamed(row, snapshot)).map(lostBackupOf),
      snapshot.wills,
    );
  }
}

/** A version that is lost here may be intact elsewhere, where its id is still a ground for matching it. */
function mayBeNamed(row: BackupRow, { claim, ballots, facts: { backupMatches } }: ClaimSnapshot): boolean {
  if (!isLockedByName(findHeader(row) ?? { paths: {} })) return true;
  const matching = { claimId: claim.claim_id, ballots, backupMatches };
  return ballots.some((each) =>
    each.config.size.hasApprovalQuorum(countedMatches(each, matching, row.backup_id).keys()),
  );
}

function lostBackupOf(row: BackupRow): LostBackup {
  const reason = row.status === 'deleted' ? 'deleted' : row.status === 'quarantined' ? 'left-behind' : 'damaged';
  return { backupId: row.backup_id, reason, paths: findHeader(row)?.paths ?? null };
}
