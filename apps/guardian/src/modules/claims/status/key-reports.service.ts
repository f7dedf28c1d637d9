import { Injectable } from '@nestjs/common';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { type ClaimOverride, isKeyReported, type ItemRecord } from '@wardkeep/protocol/internal';
import type { Reads } from '../../../platform/database/index.js';
import { type KeyChange, OwnerRightsService } from '../../backups/policies/owner-rights.service.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { OverrideRecordService } from './override-record.service.js';
import { OwnerRecordService } from './owner-record.service.js';

/** Finds the overrides of a key without a claim to start from (docs/protocol/theft.md). */
@Injectable()
export class KeyReportsService {
  constructor(
    rights: OwnerRightsService,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly owners: OwnerRecordService,
    private readonly overrides: OverrideRecordService,
  ) {
    rights.register(this);
  }

  /** Costs one query unless a guardian has signed an override under one of the item's names. */
  async isReported(reader: Reads, { ownerKey, backupId, lookupTag }: KeyChange): Promise<boolean> {
    const rows = await this.backups.listOverriddenNamesakes(reader, backupId, lookupTag ?? null);
    const tags = new Map(rows.map(({ lookup_tag: tag }) => [encodeBase64url(tag), tag]));
    const keys = rows.map((row) => row.owner_key);
    for (const tag of tags.values())
      if (isKeyReported(await this.#readUnder(reader, tag, keys), ownerKey, backupId)) return true;
    return false;
  }

  async #readUnder(reader: Reads, tag: Uint8Array, keys: string[]): Promise<readonly ItemRecord[]> {
    const filter = { listKeys: () => Promise.resolve(keys) };
    const rows = await this.owners.listVersions(reader, [tag], filter);
    return (await this.owners.read(reader, rows, 'recovery', [tag], filter)).items;
  }

  /**
   * The dated overrides of some keys, under any name. Only items that a key has committed count, because anyone can hand a
   * backup to a public key.
   */
  async listOnKeys(reader: Reads, keys: readonly string[]): Promise<ClaimOverride[]> {
    if (keys.length === 0) return [];
    const commits = await this.statements.list(reader, { signer_key: keys }, 'commit');
    const ids = [...new Set(commits.flatMap((row) => row.backup_id ?? []))];
    if (ids.length === 0) return [];
    const found = await this.overrides.ofItems(
      reader,
      await this.statements.list(reader, { backup_id: ids }, 'dated-override'),
    );
    return found.filter((each) =>
      commits.some((row) => row.signer_key === each.ownerKey && row.backup_id === each.backupId),
    );
  }
}
