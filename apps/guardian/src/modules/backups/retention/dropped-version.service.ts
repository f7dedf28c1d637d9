import { Injectable } from '@nestjs/common';
import { droppedVersions, type Membership, parseEnvelopeOf, wasDroppedUncommitted } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { StatementService } from '../../statements/statement.service.js';
import { isLive } from '../storage/backup-rows.js';
import { BackupRepository, type VersionRow } from '../storage/backup.repository.js';
import { EpochPartRepository } from '../storage/epoch-part.repository.js';
import { VersionColumnsService } from '../storage/version-columns.service.js';
import { RetirementService } from './retirement.service.js';

/** Restores a version whose successor's commit surfaced only after its shares were gone (docs/protocol/backups.md). */
@Injectable()
export class DroppedVersionService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly intake: StatementService,
    private readonly statements: StatementRepository,
    private readonly backups: BackupRepository,
    private readonly epochParts: EpochPartRepository,
    private readonly columns: VersionColumnsService,
    private readonly retirement: RetirementService,
  ) {}

  /** Takes the commits that q guardians have dropped out of a backup's record, and undoes their effects. */
  async disregardCommits(tx: Tx, backupId: string, now: number): Promise<void> {
    const drops = await this.statements.accepted(tx, 'version-dropped', { backup_id: backupId });
    for (const manifestId of droppedVersions(drops, await this.federation.current())) {
      const versions = await this.backups.listVersions(tx, backupId);
      const own = versions.find((row) => row.manifest_id === manifestId);
      const detached = await this.statements.detachCommits(tx, backupId, manifestId);
      const wasHeld =
        own !== undefined &&
        isLive(own) &&
        (await this.retirement.retire(tx, manifestId, own.status, 'superseded', now));
      if (detached === 0 && !wasHeld) continue;
      if (own !== undefined) await this.backups.amend(tx, manifestId, { committed_at: null });
      await this.columns.refresh(tx, backupId, now);
    }
  }

  /**
   * Signs `version-dropped`, once per epoch, for each commit that came too late and hides a version that this node holds.
   *
   * @returns False while there is such a commit, so that the caller comes back.
   */
  async report(backupId: string): Promise<boolean> {
    const stored = await this.statements.list(this.db, { backup_id: backupId }, ['commit', 'version-dropped']);
    if (stored.length < 2) return true;
    const membership = await this.federation.current();
    const self = this.federation.findSelf(membership.current);
    const versions = await this.backups.listVersions(this.db, backupId);
    const held = await this.#newestHeld(versions, membership.current.epoch);
    if (self === null || held === null) return true;
    const own = stored.filter((row) => row.signer_index === self.index && row.config_id === membership.current.id);
    const signed = new Set(own.map((row) => row.manifest_id));
    let isDone = true;
    for (const commit of stored.filter(({ type }) => type === 'commit')) {
      const { body } = parseEnvelopeOf(commit.text, 'commit');
      const { manifestId, backupVersion, epoch } = body;
      if (backupVersion <= held) continue;
      const row = versions.find((each) => each.manifest_id === manifestId);
      const isDropped = wasDroppedUncommitted({
        erased: row === undefined || isLive(row) ? null : row.committed_at === null ? 'uncommitted' : 'committed',
        wasReshared: (await this.epochParts.listAll(this.db, manifestId)).some((part) => part.epoch > epoch),
        isCommitLate: await this.#isLate(commit, epoch, membership),
      });
      if (!isDropped) continue;
      isDone = false;
      if (signed.has(manifestId) || !this.readiness.isReady || this.federation.lacksParts) continue;
      await this.intake.publish(await this.federation.sign('version-dropped', { backupId: body.backupId, manifestId }));
      signed.add(manifestId);
    }
    return isDone;
  }

  /** The number of the newest committed version that exists in an epoch. */
  async #newestHeld(versions: readonly VersionRow[], epoch: number): Promise<number | null> {
    for (const { status, manifest_id: id, backup_version: number } of versions)
      if (status === 'committed' && (await this.epochParts.find(this.db, id, epoch)) !== null) return number;
    return null;
  }

  /** Goes by the order of this node's own log, which no other guardian's report can change. */
  async #isLate(commit: StatementRow, epoch: number, membership: Membership): Promise<boolean> {
    const since = membership.chain.filter(({ config }) => config.epoch > epoch);
    if (since.length === 0) return false;
    const { index } = this.federation.self(membership);
    for (const type of ['reshare-freeze', 'reshare-active'] as const)
      for (const step of await this.statements.listOnFederation(this.db, type)) {
        if (step.signer_index !== index || (step.log_index ?? Infinity) >= (commit.log_index ?? Infinity)) continue;
        const { reshareId } = parseEnvelopeOf(step.text, type).body;
        if (since.some(({ certificate }) => certificate?.reshareId === reshareId)) return true;
      }
    return false;
  }
}
