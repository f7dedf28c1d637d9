import { Injectable } from '@nestjs/common';
import { ownerDecision } from '@wardkeep/protocol/internal';
import type { Reads } from '../../../platform/database/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { backupProblem } from '../storage/backup-problems.js';
import { isLive } from '../storage/backup-rows.js';
import { BackupRepository, type VersionRow } from '../storage/backup.repository.js';
import { OwnerKeyOverrideRepository } from './owner-key-override.repository.js';

/** An enrolment, a renewal, a change of conditions or a deletion. */
export interface KeyChange {
  readonly ownerKey: string;
  readonly backupId: string;
  /** The name of a new version. */
  readonly lookupTag?: Uint8Array;
}

interface KeyReports {
  isReported(reader: Reads, change: KeyChange): Promise<boolean>;
}

/** Checks that a key may still act for a backup. A released claim replaces the key, and q guardians can override it. */
@Injectable()
export class OwnerRightsService {
  #reports: KeyReports | null = null;

  constructor(
    private readonly backups: BackupRepository,
    private readonly overrides: OwnerKeyOverrideRepository,
  ) {}

  /** Reports are derived from claims, which a higher module knows. */
  register(reports: KeyReports): void {
    this.#reports = reports;
  }

  /**
   * Call it for a client's change. One from a peer is stored, because that peer may not have known of the report, and
   * guardians must agree on an item's history. The report covers it all the same.
   *
   * @throws ProblemError OWNER_KEY_OVERRIDDEN
   */
  async requireUnreported(reader: Reads, change: KeyChange): Promise<void> {
    if ((await this.#reports?.isReported(reader, change)) === true)
      throw backupProblem(
        'OWNER_KEY_OVERRIDDEN',
        'this owner key was reported stolen, so it can change nothing under this name',
      );
  }

  /**
   * @param versions - One backup's versions, newest first; at least one.
   * @throws ProblemError OWNER_KEY_REPLACED, OWNER_KEY_OVERRIDDEN.
   */
  async require(reader: Reads, versions: readonly VersionRow[], ownerKey: string, now: number): Promise<void> {
    const [newest] = versions;
    if (newest === undefined) throw new Error('a backup without versions has no owner');
    const overriddenAt = await this.overrides.findEffectiveAt(reader, newest.backup_id, ownerKey);
    const facts = { ownerKey, ownerKeyInForce: newest.owner_key, overriddenAt };
    requireAllowed(ownerDecision(facts, now), backupProblem);
  }

  /**
   * Returns a backup's live versions, newest first, if `ownerKey` may act for it.
   *
   * @throws ProblemError BACKUP_NOT_FOUND, and as {@link require}.
   */
  async getLive(
    reader: Reads,
    backupId: string,
    ownerKey: string,
    now: number,
  ): Promise<readonly [VersionRow, ...VersionRow[]]> {
    const [newest, ...older] = (await this.backups.listVersions(reader, backupId)).filter(isLive);
    if (newest === undefined) throw backupProblem('BACKUP_NOT_FOUND', 'this node has no such backup');
    await this.require(reader, [newest], ownerKey, now);
    return [newest, ...older];
  }
}
