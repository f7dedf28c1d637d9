import { Injectable } from '@nestjs/common';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { PlanKeyRepository } from '../../backups/policies/plan-key.repository.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimNameRepository } from '../claim-name.repository.js';
import { StatementAgeRepository } from './statement-age.repository.js';

/** Statements scanned per transaction. */
const PAGE = 500;
const KEPT_MS = LIMITS.keptSeconds * 1000;

/** Erases the plans of replaced policies after their retention period. */
@Injectable()
export class PlanErasureService {
  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly statements: StatementRepository,
    private readonly ages: StatementAgeRepository,
    private readonly backups: BackupRepository,
    private readonly planKeys: PlanKeyRepository,
    private readonly names: ClaimNameRepository,
  ) {}

  /** Erases the plans whose retention period has ended. */
  async sweep(now: number): Promise<void> {
    while (await this.erasePlans(now));
  }

  /** Erases the replaced plans of all backups under an identity. */
  async eraseUnder(tx: Tx, lookupTag: Uint8Array, now: number): Promise<void> {
    for (const { backup_id: backupId } of await this.backups.listByIdentity(tx, lookupTag))
      await this.erasePlansOf(tx, backupId, now);
  }

  /**
   * Processes one page. A policy ends earlier plans once it is old enough itself, so a cursor visits each statement
   * once, in order of arrival.
   *
   * @returns Whether there may be more.
   */
  private async erasePlans(now: number): Promise<boolean> {
    const before = now - KEPT_MS;
    const after = Number((await this.settings.find('erasure-cursor')) ?? 0);
    const [next] = await this.ages.listAfter(this.db, after, 1);
    if (next === undefined || next.received_at >= before) return false;
    const page = await this.ages.listAfter(this.db, after, PAGE);
    const young = page.findIndex((row) => row.received_at >= before);
    const due = young < 0 ? page : page.slice(0, young);
    const policies = due.filter(({ type }) => type === 'policy').flatMap((row) => row.backup_id ?? []);
    await this.db.write(async (tx) => {
      for (const backupId of new Set(policies)) await this.erasePlansOf(tx, backupId, now);
      await this.settings.save(tx, 'erasure-cursor', String(due.at(-1)?.seq ?? after));
    });
    return young < 0 && page.length === PAGE;
  }

  private async erasePlansOf(tx: Tx, backupId: string, now: number): Promise<void> {
    // People listed in a plan when an approved claim arrived are notified until that claim ends.
    if (await this.names.isAwaited(tx, backupId, now)) return;
    const inForce = (await this.backups.listVersions(tx, backupId)).map((version) => version.policy_id);
    const replaced = await this.planKeys.listReplaced(tx, backupId, now - KEPT_MS, [...new Set(inForce)]);
    await this.statements.dropAttachments(tx, { id: replaced }, ['policy']);
    await this.planKeys.drop(tx, replaced);
  }
}
