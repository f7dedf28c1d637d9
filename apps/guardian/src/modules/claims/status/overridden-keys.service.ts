import { Injectable } from '@nestjs/common';
import { equalBytes } from '@wardkeep/crypto/internal';
import { type ClaimOverride, earliest, type ParsedStatement, voidFrom } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { type OverriddenItem, OwnerClaimsRegistry } from '../../backups/enrolment/owner-claims.registry.js';
import { keyOverrideOf, OwnerKeyOverrideRepository } from '../../backups/policies/owner-key-override.repository.js';
import { BackupRepository, type BackupRow } from '../../backups/storage/backup.repository.js';
import { ownerActOf } from '../../backups/storage/item-records.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { ClaimRepository } from '../claim.repository.js';
import { OverrideRecordService } from './override-record.service.js';

/** Tells a device that its key is overridden. The guardians may have been deceived, and its holder be the owner (promise 10). */
@Injectable()
export class OverriddenKeysService {
  constructor(
    owners: OwnerClaimsRegistry,
    private readonly db: Database,
    private readonly backups: BackupRepository,
    private readonly claims: ClaimRepository,
    private readonly statements: StatementRepository,
    private readonly undated: OwnerKeyOverrideRepository,
    private readonly dated: OverrideRecordService,
  ) {
    owners.register(this);
  }

  async findOverridden(rows: readonly BackupRow[]): Promise<OverriddenItem[]> {
    const found = new Map<string, number>();
    for (const { backupId, effectiveAt } of await this.#listStanding(rows))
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
    const permissions = standing.filter(({ claimId, kind }) =>
      claimId === null ? kind === claim?.kind : claimId === body.claimId,
    );
    const stored = await this.statements.list(this.db, { id: [id] });
    return stored
      .map(ownerActOf)
      .some(({ by, notBefore }) => voidFrom({ reports: [], permissions }, by, notBefore) !== null);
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
