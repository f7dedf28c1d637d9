import { Injectable } from '@nestjs/common';
import {
  hasFreshReceipts,
  verifyCommit,
  type Commit,
  type ParsedStatement,
  type VerifiedStatement,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads, together, type Tx } from '../../../platform/database/index.js';
import { OwnerRightsService } from '../policies/owner-rights.service.js';
import { RetirementService } from '../retention/retirement.service.js';
import { backupProblem } from '../storage/backup-problems.js';
import { BackupRepository, type BackupRow } from '../storage/backup.repository.js';
import { versionOf } from '../storage/commit-facts.js';
import { EpochPartRepository } from '../storage/epoch-part.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { FreezeService } from '../../membership/freeze.service.js';
import {
  type AcceptContext,
  type ApplyContext,
  HandlesStatement,
  isFromPeer,
  type StatementHandler,
} from '../../statements/statement-handler.js';
import { PendingRecordService } from '../storage/pending-record.service.js';
import { VersionColumnsService } from '../storage/version-columns.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { InviteHoldService } from './invite-hold.service.js';

/**
 * Handles the owner's commit, which makes a staged version current (docs/protocol/backups.md). A commit of any epoch is
 * accepted, and is verified against that epoch's receipts.
 */
@Injectable()
@HandlesStatement({
  type: 'commit',
  shared: true,
  urgent: false,
  event: 'log',
  record: 'backup',
  awaitedOn: 'backup',
  comesWithParcel: true,
  bounds: [{ per: 'version', max: 16 }],
})
export class CommitHandler implements StatementHandler<'commit'> {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly freeze: FreezeService,
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly rights: OwnerRightsService,
    private readonly retirement: RetirementService,
    private readonly columns: VersionColumnsService,
    private readonly pending: PendingRecordService,
    private readonly floor: VersionFloorService,
    private readonly holds: InviteHoldService,
  ) {}

  /** @param context - Omitted for a commit that is already stored. */
  async verify(statement: ParsedStatement<'commit'>, context?: AcceptContext): Promise<Commit> {
    const { manifestId, epoch } = statement.body;
    const [row, part] = await together([this.find(manifestId), this.epochParts.find(this.db, manifestId, epoch)]);
    if (part === null) throw notStaged();
    const version = { ...versionOf(row, part), ownerKey: row.owner_key };
    const membership = await this.federation.current();
    const commit = verifyCommit(statement, membership, version, row.receipt);
    // Other signers may have dropped their shares by now. They keep them for a commit that a peer accepted in time.
    const isFirst = context !== undefined && !isFromPeer(context.origin) && row.status === 'staged';
    const { current } = membership;
    if (isFirst)
      await this.rights.requireUnreported(this.db, {
        ownerKey: row.owner_key,
        backupId: row.backup_id,
        lookupTag: row.lookup_tag,
      });
    if (!isFirst || epoch !== current.epoch) return commit;
    if (!hasFreshReceipts(commit, current.size, context.receivedAt))
      throw backupProblem('BACKUP_SUPERSEDED', 'the receipts of this commit have expired: enrol a new version');
    if (commit.holders.length < current.size.minReceipts || commit.body.isUnattended === true)
      await this.floor.ensure();
    await this.holds.requireStanding(commit, current);
    return commit;
  }

  async apply(
    tx: Tx,
    { id: commitId, body }: VerifiedStatement<'commit'>,
    { receivedAt, origin }: Pick<ApplyContext, 'receivedAt' | 'origin'>,
  ): Promise<void> {
    const { backupId, manifestId } = body;
    const versions = await this.backups.listVersions(tx, backupId);
    const own = versions.find((version) => version.manifest_id === manifestId);
    if (own === undefined) throw notStaged();
    const isCommitted = own.status === 'committed';
    if (isCommitted && isFromPeer(origin)) return;
    // Peers' commits are accepted during a freeze: the reshare must include what any guardian committed before it
    // froze. Owners get no confirmation until the freeze ends.
    await together([
      isFromPeer(origin) ? this.requireParts(tx, manifestId) : this.requireDurable(tx, manifestId),
      isCommitted ? Promise.resolve() : this.rights.require(tx, versions, body.signer.key, receivedAt),
    ]);
    if (isCommitted) return;
    const isOvertaken = versions.some(
      (each) => each.status === 'committed' && each.backup_version > own.backup_version,
    );
    if (isOvertaken || !(await this.backups.transition(tx, manifestId, 'staged', 'committed', receivedAt))) {
      throw superseded();
    }
    const older = versions.filter((each) => each.backup_version < own.backup_version);
    for (const { manifest_id: id, status } of older) {
      if (status === 'staged') await this.retirement.retire(tx, id, 'staged', 'superseded', receivedAt);
    }
    // Older versions are only closed. Otherwise a stolen owner key could destroy the backup by committing another over it.
    if (older.some(({ status }) => status === 'committed' || status === 'quarantined')) {
      await this.columns.refresh(tx, backupId);
    } else if (own.backup_version > 1) {
      // Scans skipped the record while this node held no version, so it may lack earlier policies and owner keys.
      await this.pending.add(tx, { kind: 'backup', id: backupId }, commitId);
    }
  }

  /** Commits a version that was staged after a transfer had stored its commit. */
  async applyIfStaged(statement: ParsedStatement<'commit'>): Promise<void> {
    if ((await this.backups.find(this.db, statement.body.manifestId))?.status !== 'staged') return;
    const commit = await this.verify(statement);
    await this.db.write((tx) => this.apply(tx, commit, { receivedAt: this.clock.now(), origin: 'client' }));
  }

  /**
   * Prevents confirming to an owner a commit that a reshare may leave, or has left, behind.
   *
   * @throws ProblemError FEDERATION_FROZEN; BACKUP_NOT_FOUND, after which the client enrols again.
   */
  async requireDurable(reader: Reads, manifestId: string): Promise<void> {
    await together([this.freeze.requireNotFrozen(reader), this.requireParts(reader, manifestId)]);
  }

  private async requireParts(reader: Reads, manifestId: string): Promise<void> {
    const { current } = await this.federation.current();
    if (!(await this.epochParts.has(reader, manifestId, current.epoch))) throw notStaged();
  }

  private async find(manifestId: string): Promise<BackupRow> {
    const row = await this.backups.find(this.db, manifestId);
    if (row === null) throw notStaged();
    if (row.status !== 'staged' && row.status !== 'committed') throw superseded();
    await this.rights.require(this.db, [row], row.owner_key, this.clock.now());
    return row;
  }
}

const notStaged = () => backupProblem('BACKUP_NOT_FOUND', 'no version of a backup is staged for this commit');
const superseded = () =>
  backupProblem('BACKUP_SUPERSEDED', 'a newer version of this backup is committed, or this one was dropped');
