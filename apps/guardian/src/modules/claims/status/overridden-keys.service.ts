import { Injectable } from '@nestjs/common';
import { equalBytes } from '@wardkeep/crypto/internal';
import { type ClaimOverride, earliest, type ParsedStatement, viewerOf, voidFrom } from '@wardkeep/protocol/internal';
import { MemoizedReads, Database } from '../../../platform/database/index.js';
import { type OverriddenItem, OwnerClaimsRegistry } from '../../backups/enrolment/owner-claims.registry.js';
import { keyOverrideOf, OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import { BackupRepository, type BackupRow } from '../../backups/storage/backup.repository.js';
import { ownerActOf } from '../../backups/storage/item-records.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import { ClaimStatusService } from './claim-status.service.js';
import { OverrideRecordService } from './override-record.service.js';
import { OwnerRecordService } from './owner-record.service.js';

/** Tells a device that its key is overridden. The guardians may have been deceived, and its holder be the owner (promise 10). */
@Injectable()
export class OverriddenKeysService {
  constructor(
    registry: OwnerClaimsRegistry,
    private readonly db: Database,
    private readonly backups: BackupRepository,
    private readonly claims: ClaimRepository,
    private readonly statements: StatementRepository,
    private readonly undated: OwnerKeyOverrideRepository,
    private readonly dated: OverrideRecordService,
    private readonly owners: OwnerRecordService,
    private readonly status: ClaimStatusService,
  ) {
    registry.register(this);
  }

  async findOverridden(rows: readonly BackupRow[]): Promise<OverriddenItem[]> {
    const found = new Map<string, number>();
    for (const { backupId, effectiveAt } of [...(await this.#listStanding(rows)), ...(await this.#listReports(rows))])
      found.set(backupId, earliest(effectiveAt, found.get(backupId)));
    return [...found].map(([backupId, from]) => ({ backupId, from }));
  }

  /** Whether an override voids a stored veto, now or after its delay, for any of the key's items under that name. */
  async isVetoVoid({ id, body }: ParsedStatement<'veto'>): Promise<boolean> {
    const owned = await this.backups.listOwned(this.db, body.signer.key);
    const tags = owned.filter((row) => row.backup_id === body.backupId).map((row) => row.lookup_tag);
    const standing = await this.#listStanding(
      owned.filter((row) => tags.some((tag) => equalBytes(tag, row.lookup_tag))),
    );
    if (standing.length === 0) return false;
    const claim = await this.claims.find(this.db, body.claimId);
    const served = claim === null ? [] : await this.#listServed(claim);
    const permissions = standing.filter(({ claimId, kind }) =>
      claimId === null ? kind === claim?.kind : served.includes(claimId),
    );
    const stored = await this.statements.list(this.db, { id: [id] });
    return stored
      .map(ownerActOf)
      .some(({ by, notBefore }) => voidFrom({ reports: [], permissions }, by, notBefore) !== null);
  }

  /** The claims whose permissions serve this one: its own, and those that an heir's claim continues. */
  async #listServed(claim: ClaimRow): Promise<readonly string[]> {
    if (claim.kind === 'recovery') return [claim.claim_id];
    const { record } = await this.status.readRecord(this.db, await this.status.snapshotOf(this.db, claim));
    return viewerOf(record).claimIds;
  }

  /** A report reaches all the owner's items, even if it lists only one that another key has since taken over. */
  async #listReports(rows: readonly BackupRow[]): Promise<ClaimOverride[]> {
    const found: ClaimOverride[] = [];
    const reads = new MemoizedReads(this.db);
    const committed = rows.filter(({ status }) => status === 'committed');
    for (const [backupId, row] of new Map(committed.map((each) => [each.backup_id, each]))) {
      if ((await this.backups.listOverriddenNamesakes(this.db, backupId, null)).length === 0) continue;
      const { reports } = (await this.owners.getItem(reads, row, 'recovery')).record;
      // Under her former name, the key of her own recovery can look like a thief's second one.
      const standing = reports.filter(
        ({ ownerKey, endedAt, isPassedOn }) => ownerKey === row.owner_key && endedAt === null && isPassedOn !== true,
      );
      found.push(...standing.map((report) => ({ ...report, backupId })));
    }
    return found;
  }

  /** The overrides of the keys that hold these versions, for both kinds of claim. */
  async #listStanding(rows: readonly BackupRow[]): Promise<ClaimOverride[]> {
    const keys = new Map(rows.map((row) => [row.backup_id, row.owner_key]));
    const ids = [...keys.keys()];
    if (ids.length === 0) return [];
    const signatures = await this.statements.list(this.db, { backup_id: ids }, ['dated-override']);
    const found = await this.dated.ofItems(this.db, signatures);
    for (const kind of ['recovery', 'inheritance'] as const)
      for (const row of await this.undated.list(this.db, ids, kind))
        found.push({ ...keyOverrideOf(row, kind), backupId: row.backup_id });
    return found.filter(({ backupId, ownerKey, endedAt }) => endedAt === null && keys.get(backupId) === ownerKey);
  }
}
