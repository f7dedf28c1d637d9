import { Injectable } from '@nestjs/common';
import {
  droppedVersions,
  hasGuardian,
  type Membership,
  parseEnvelopeOf,
  wasDroppedUncommitted,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { acceptedOf } from '../../statements/accepted-statements.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { StatementService } from '../../statements/statement.service.js';
import { isLive } from '../storage/backup-rows.js';
import { BackupRepository, type VersionRow } from '../storage/backup.repository.js';
import { EpochPartRepository } from '../storage/epoch-part.repository.js';
import { findDropped } from '../storage/item-records.js';
import { VersionColumnsService } from '../storage/version-columns.service.js';
import { RetirementService } from './retirement.service.js';

type FallbackListener = (tx: Tx, backupId: string, droppedId: string) => Promise<void>;

/** Restores a version whose successor was lost, or committed only after its shares were gone (docs/protocol/backups.md). */
@Injectable()
export class DroppedVersionService {
  readonly #listeners: FallbackListener[] = [];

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

  /** Lets a higher layer tell the owner that a lost renewal was dropped. It may be called again for the same one. */
  onFallback(listener: FallbackListener): void {
    this.#listeners.push(listener);
  }

  /** Takes the commits that q guardians have dropped out of a backup's record, and undoes their effects. */
  async disregardCommits(tx: Tx, backupId: string, now: number): Promise<void> {
    const rows = await this.statements.list(tx, { backup_id: backupId }, ['version-dropped', 'renewal-lost']);
    const membership = await this.federation.current();
    for (const manifestId of findDropped(rows, membership)?.keys() ?? [])
      await this.#fallBack(tx, backupId, manifestId, now);
    const drops = rows
      .filter(({ type }) => type === 'version-dropped')
      .map((row) => acceptedOf(row, 'version-dropped'));
    for (const manifestId of droppedVersions(drops, membership)) {
      const versions = await this.backups.listVersions(tx, backupId);
      const own = versions.find((row) => row.manifest_id === manifestId);
      const detached = await this.statements.detachCommits(tx, backupId, manifestId);
      const wasHeld =
        own !== undefined &&
        isLive(own) &&
        (await this.retirement.retire(tx, manifestId, own.status, 'superseded', now));
      if (detached === 0 && !wasHeld) continue;
      if (own !== undefined) await this.backups.amend(tx, manifestId, { committed_at: null });
      await this.columns.refresh(tx, backupId);
    }
  }

  /** The commit of a lost renewal stays, with its conditions. Its few shares go, or every reshare would ask about them. */
  async #fallBack(tx: Tx, backupId: string, manifestId: string, now: number): Promise<void> {
    const own = (await this.backups.listVersions(tx, backupId)).find((row) => row.manifest_id === manifestId);
    if (own !== undefined && isLive(own)) await this.retirement.retire(tx, manifestId, own.status, 'superseded', now);
    if (own !== undefined) await this.backups.amend(tx, manifestId, { committed_at: null });
    await this.columns.refresh(tx, backupId);
    for (const listener of this.#listeners) await listener(tx, backupId, manifestId);
  }

  /**
   * Signs `version-dropped`, once per epoch, for each commit that came too late and hides a version that this node holds.
   *
   * @returns False while there is such a commit, so that the caller comes back.
   */
  async report(backupId: string): Promise<boolean> {
    const stored = await this.statements.list(this.db, { backup_id: backupId }, [
      'commit',
      'version-dropped',
      'renewal-lost',
    ]);
    if (stored.length < 2) return true;
    const membership = await this.federation.current();
    const self = this.federation.findSelf(membership.current);
    const versions = await this.backups.listVersions(this.db, backupId);
    const held = await this.#newestHeld(versions, membership.current.epoch);
    const unknown = findUnknownCommit(stored, versions);
    // A newcomer can judge a commit from the freeze only after the transition.
    if (self === null)
      return unknown === undefined || !(await this.#followsFreezeCall(unknown, membership.current.epoch));
    if (held === null) return true;
    const own = stored.filter((row) => row.signer_index === self.index && row.config_id === membership.current.id);
    const signed = new Set(own.map((row) => row.manifest_id));
    const lost = findDropped(stored, membership);
    let isDone = true;
    for (const commit of stored.filter(({ type }) => type === 'commit')) {
      const { body } = parseEnvelopeOf(commit.text, 'commit');
      const { manifestId, backupVersion, epoch } = body;
      // Disregarding the commit of a lost renewal would lift its conditions.
      if (backupVersion <= held || lost?.has(manifestId) === true) continue;
      const row = versions.find((each) => each.manifest_id === manifestId);
      const isDropped = wasDroppedUncommitted({
        erased: row === undefined || isLive(row) ? null : row.committed_at === null ? 'uncommitted' : 'committed',
        wasReshared: (await this.epochParts.listAll(this.db, manifestId)).some((part) => part.epoch > epoch),
        isCommitLate:
          (await this.#isLate(commit, epoch, membership)) ||
          (commit === unknown && (await this.#isLateForNewcomer(commit, membership))),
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
      if (status === 'committed' && (await this.epochParts.has(this.db, id, epoch))) return number;
    return null;
  }

  /** Goes by the order of this node's own log, which no other guardian's report can change. */
  async #isLate(commit: StatementRow, epoch: number, membership: Membership): Promise<boolean> {
    const since = membership.chain.filter(({ config }) => config.epoch > epoch);
    if (since.length === 0) return false;
    const { index } = this.federation.self(membership);
    for (const type of ['reshare-freeze', 'reshare-active'] as const)
      for (const step of await this.statements.listOnFederation(this.db, type)) {
        if (step.signer_index !== index || step.seq > commit.seq) continue;
        const { reshareId } = parseEnvelopeOf(step.text, type).body;
        if (since.some(({ certificate }) => certificate?.reshareId === reshareId)) return true;
      }
    return false;
  }

  /** A newcomer does not freeze, and may fetch an old commit late, so the courses must show that no freeze had the version. */
  async #isLateForNewcomer(commit: StatementRow, membership: Membership): Promise<boolean> {
    const { backupId, manifestId, epoch } = parseEnvelopeOf(commit.text, 'commit').body;
    const { index } = this.federation.self(membership);
    const before = membership.chain.findLast(({ config }) => !hasGuardian(config, index))?.config;
    if (before === undefined || before.epoch < epoch || !(await this.#followsFreezeCall(commit, before.epoch)))
      return false;
    // Guardians can have erased a deleted version, and kept the one before it.
    const deletions = await this.statements.list(this.db, { backup_id: backupId }, 'deletion');
    if (deletions.some((row) => row.received_at >= commit.received_at)) return false;
    const courses = await this.statements.listOnFederation(this.db, 'reshare-course');
    return membership.chain
      .filter(({ config }) => config.epoch > epoch)
      .map(({ certificate }) => courses.find(({ id }) => id === certificate?.courseId))
      .every(
        (row) => row !== undefined && !parseEnvelopeOf(row.text, 'reshare-course').body.leftBehind.includes(manifestId),
      );
  }

  /** Whether a commit entered this node's log after an epoch's last freeze call. */
  async #followsFreezeCall(commit: StatementRow, epoch: number): Promise<boolean> {
    const calls = (await this.statements.listOnFederation(this.db, 'reshare-freeze-call')).filter(
      ({ text }) => parseEnvelopeOf(text, 'reshare-freeze-call').body.epoch === epoch,
    );
    return calls.length > 0 && calls.every((call) => call.seq < commit.seq);
  }
}

/** A backup's newest commit, if this node never had its version. */
function findUnknownCommit(stored: readonly StatementRow[], versions: readonly VersionRow[]): StatementRow | undefined {
  const numberOf = ({ text }: StatementRow): number => parseEnvelopeOf(text, 'commit').body.backupVersion;
  const [newest] = stored.filter(({ type }) => type === 'commit').sort((a, b) => numberOf(b) - numberOf(a));
  return versions.some((row) => row.manifest_id === newest?.manifest_id) ? undefined : newest;
}
