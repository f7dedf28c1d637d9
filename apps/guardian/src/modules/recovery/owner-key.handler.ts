import { Injectable } from '@nestjs/common';
import {
  type Body,
  isLatePause,
  latest,
  verifyOwnerKey,
  type ParsedStatement,
  type PathHeader,
  type VerifiedStatement,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { BackupRepository, type BackupRow } from '../backups/storage/backup.repository.js';
import { OwnerRepository } from '../backups/storage/owner.repository.js';
import { VersionColumnsService } from '../backups/storage/version-columns.service.js';
import { claimProblem } from '../claims/claim-problems.js';
import { objectionsOf } from '../claims/pause/objections.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import type { ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { OwnerRecordService } from '../claims/status/owner-record.service.js';
import { findPath } from '../backups/storage/stored-backup.js';
import { requireReleasable } from '../release/release-decision.js';
import {
  HandlesStatement,
  type ApplyContext,
  type StatementHandler,
  isFromPeer,
  type AcceptContext,
} from '../statements/statement-handler.js';
import { StatementRepository } from '../statements/statement.repository.js';

/** Makes a released recovery's claimant the owner; the old key loses its rights (docs/protocol/recovery.md). */
@Injectable()
@HandlesStatement({
  type: 'owner-key',
  shared: true,
  urgent: true,
  event: 'cases',
  record: 'backup',
  backupScope: 'to every claim',
  bounds: [{ per: 'claim', max: 64 }],
})
export class OwnerKeyHandler implements StatementHandler<'owner-key'> {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly backups: BackupRepository,
    private readonly owners: OwnerRecordService,
    private readonly quotas: OwnerRepository,
    private readonly statements: StatementRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
    private readonly columns: VersionColumnsService,
  ) {}

  async verify(
    statement: ParsedStatement<'owner-key'>,
    { origin }: AcceptContext,
  ): Promise<VerifiedStatement<'owner-key'>> {
    const { claimId, manifestId } = statement.body;
    const snapshot = await this.claimStatus.get(this.db, claimId, manifestId);
    const { membership, claim } = snapshot;
    if (claim.kind !== 'recovery')
      throw claimProblem('EXECUTOR_NOT_OWNER', 'an inheritance claim cannot take over ownership of a backup');
    // A take-over that a peer accepted before it knew of the veto stands, or guardians would disagree on the owner.
    const isVetoed = snapshot.backups.some((each) => each.manifestId === manifestId && each.vetoedBy.length > 0);
    if (isVetoed && snapshot.state.approvedAt !== null && !isFromPeer(origin))
      throw claimProblem('CLAIM_VETOED', 'the owner of the backup has vetoed this claim');
    // A claimant who already has her shares is not exempt from a pause or from rejections.
    if (objectionsOf(snapshot.facts).length > 0 && !isFromPeer(origin))
      requireReleasable(snapshot, manifestId, this.clock.now());
    const { row, header } = await this.backupOf(manifestId, snapshot);
    const keys = { sessionKey: claim.session_key, claimKey: header.claimKey };
    const expected = { membership, claimId, manifestId, path: claim.path, isByName: header.unlock === 'name' };
    return verifyOwnerKey(statement, { ...expected, ...keys }, row.backup_id);
  }

  async apply(tx: Tx, { id, body }: VerifiedStatement<'owner-key'>, context: ApplyContext): Promise<void> {
    const { backupId, newOwnerKey, claimId, manifestId } = body;
    // If a claimant signs two new owner keys, the first one wins.
    if (context.conflicts.length > 0) return;
    const row = await this.backups.findNewestCommitted(tx, backupId);
    if (row === null) throw claimProblem('BACKUP_NOT_FOUND', 'the owner key refers to an unknown backup');
    // Otherwise old or leaked memorable information could take over a backup that was rotated away from it.
    if (!(await this.isCurrent(tx, row, manifestId)) && !(await this.isKept(tx, id, body))) {
      throw claimProblem(
        'BACKUP_SUPERSEDED',
        'an owner key can be installed only from the newest version of a backup, or one restored by an override',
      );
    }
    if (!(await this.backups.replaceOwner(tx, backupId, row.owner_key, newOwnerKey)))
      throw new Error('owner key changed during the transaction');
    await this.columns.refresh(tx, backupId);
    await this.quotas.inherit(tx, row.owner_key, newOwnerKey);
    await this.settlement.settle(tx, claimId);
  }

  private async isCurrent(tx: Tx, row: BackupRow, manifestId: string): Promise<boolean> {
    const item = (await this.owners.derive(tx, [row], 'recovery')).get(row.backup_id);
    return item?.versions.some((each) => each.manifestId === manifestId && each.isCurrent) === true;
  }

  /** Whether the claim opens this version because a newer one has dropped its sentence too recently. */
  private async isKept(tx: Tx, id: string, { claimId, manifestId }: Body<'owner-key'>): Promise<boolean> {
    const { backups } = await this.claimStatus.getBefore(tx, claimId, id);
    return backups.some((each) => each.manifestId === manifestId && each.isClaimable && each.claimAgainAt !== null);
  }

  /**
   * Requires that this node would release the backup, or that t guardians of one config already have. In the second
   * case the claimant is the owner regardless of this node's clock.
   */
  private async backupOf(manifestId: string, snapshot: ClaimSnapshot): Promise<{ row: BackupRow; header: PathHeader }> {
    const { claim } = snapshot;
    if (!(await this.isReleasedByOthers(manifestId, snapshot))) {
      // Only a peer's take-over gets here during a pause. It stands if the wait was over before the pause came.
      const state = snapshot.backups.find((each) => each.manifestId === manifestId)?.state;
      const at = latest(this.clock.now(), isLatePause(state?.pause) ? state.releasableAt : null);
      const { row, path } = requireReleasable(snapshot, manifestId, at);
      return { row, header: path };
    }
    const row = await this.backups.findCommitted(this.db, manifestId);
    const header = row === null ? null : findPath(row.manifest, claim.path);
    if (row === null || header === null) {
      throw claimProblem('BACKUP_NOT_FOUND', 'the owner key refers to an unknown backup');
    }
    return { row, header };
  }

  private async isReleasedByOthers(manifestId: string, { claim, membership }: ClaimSnapshot): Promise<boolean> {
    const about = { claim_id: claim.claim_id, manifest_id: manifestId };
    const releases = await this.statements.accepted(this.db, 'release', about);
    return membership
      .byConfig(releases)
      .some(({ config, signed }) => config.size.hasRecoverQuorum(signed.map(({ by }) => by.index)));
  }
}
