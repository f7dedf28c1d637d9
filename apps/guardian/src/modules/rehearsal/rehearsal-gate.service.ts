import { Injectable } from '@nestjs/common';
import { verifyParsed, type ParsedStatement } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads } from '../../platform/database/index.js';
import { fromInput } from '../../platform/problem/index.js';
import { OwnerRightsService } from '../backups/policies/owner-rights.service.js';
import { backupProblem } from '../backups/storage/backup-problems.js';
import { BackupRepository, type BackupRow } from '../backups/storage/backup.repository.js';
import { listCommits } from '../backups/storage/commit-facts.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { findHeader } from '../backups/storage/stored-backup.js';
import { FederationService } from '../membership/federation.service.js';
import { FreezeService } from '../membership/freeze.service.js';
import { VersionFloorService } from '../peers/version-floor.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { attemptProblem } from '../release/attempt-problems.js';
import { StatementRepository } from '../statements/statement.repository.js';

type OwnerRequest = ParsedStatement<'rehearsal-query' | 'rehearsal-request'>;

/** Allows a rehearsal only to the current owner key, on the recovery path of the newest version. */
@Injectable()
export class RehearsalGateService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly freeze: FreezeService,
    private readonly floor: VersionFloorService,
    private readonly rights: OwnerRightsService,
    private readonly backups: BackupRepository,
    private readonly pending: PendingRecordService,
    private readonly statements: StatementRepository,
  ) {}

  /** @throws ProblemError SIGNATURE_INVALID, GUARDIAN_OUTDATED, and as {@link require} */
  async admit(request: OwnerRequest): Promise<BackupRow> {
    await this.readiness.ensure();
    const row = await this.require(this.db, request.body);
    const { federationId } = await this.federation.current();
    await fromInput(() => verifyParsed(request, { federationId, signerKey: row.owner_key }));
    await this.floor.ensure();
    return row;
  }

  /** @throws ProblemError FEDERATION_FROZEN, EPOCH_OVER, and as `OwnerRightsService.getLive` */
  async require(reader: Reads, { configId, backupId, manifestId, signer }: OwnerRequest['body']): Promise<BackupRow> {
    await this.freeze.requireNotFrozen(reader);
    const membership = await this.federation.current();
    await fromInput(() => membership.requireCurrent(configId));
    await this.rights.getLive(reader, backupId, signer.key, this.clock.now());
    // An incomplete record may lack counted guesses.
    if ((await this.pending.findLocked(reader, [{ kind: 'backup', id: backupId }])).size > 0)
      throw attemptProblem('PARTS_NOT_HELD', "this guardian is still fetching the backup's record");
    const row = await this.backups.findNewestCommitted(reader, backupId);
    if (row?.manifest_id !== manifestId || findHeader(row)?.paths.recovery?.unlock !== 'memorable')
      throw backupProblem('BACKUP_NOT_FOUND', "only the newest version's memorable information can be rehearsed");
    // A successor that is damaged or missing here must not reopen this version's guesses.
    const commits = listCommits(await this.statements.list(reader, { backup_id: backupId }, 'commit'));
    if (commits.some(({ backupVersion }) => backupVersion > row.backup_version))
      throw backupProblem('BACKUP_SUPERSEDED', 'a newer version of this backup is committed');
    return row;
  }
}
