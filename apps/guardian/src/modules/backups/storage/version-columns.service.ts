import { Injectable } from '@nestjs/common';
import { closedAt, type ItemRecord, newestPolicyOf, TAKE_OVER_TYPES } from '@wardkeep/protocol/internal';
import { type Reads, together, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import type { DerivedColumns } from './backup-rows.js';
import { BackupRepository, type BackupRow } from './backup.repository.js';
import { itemRecordOf, findDropped } from './item-records.js';
import { isIntact } from './stored-backup.js';

const TYPES = ['commit', 'policy', 'deletion', 'renewal-lost', ...TAKE_OVER_TYPES] as const;

export interface HeldItem {
  /** The live versions, staged ones included. */
  readonly rows: readonly BackupRow[];
  readonly statements: readonly StatementRow[];
  /** Has quarantined versions too, but no damaged statement: that could erase the wrong version. */
  readonly item: ItemRecord;
}

/** The only writer of the columns that index a version's statements: its newest policy and when it was closed (`delete_at`). */
@Injectable()
export class VersionColumnsService {
  constructor(
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly federation: FederationService,
  ) {}

  async read(reader: Reads, backupId: string): Promise<HeldItem> {
    const [rows, statements] = await together([
      this.backups.listLive(reader, backupId),
      this.statements.list(reader, { backup_id: backupId }, TYPES),
    ]);
    const item = itemRecordOf({
      backupId,
      ownerKey: rows[0]?.owner_key ?? '',
      versions: rows.filter(({ status }) => status !== 'staged'),
      renamedAfter: 0,
      statements: statements.filter(isIntact),
      overrides: [],
      dropped: findDropped(statements, await this.federation.current()),
    });
    return { rows, statements, item };
  }

  /** Call it in every transaction that changes a backup's statements or owner key. */
  async refresh(tx: Tx, backupId: string): Promise<void> {
    for (const [manifestId, columns] of await this.findStale(tx, backupId))
      await this.backups.setDerived(tx, manifestId, columns);
  }

  /** By manifest id, the right values for each version whose columns differ from the derivation. */
  async findStale(reader: Reads, backupId: string): Promise<Map<string, DerivedColumns>> {
    const held = await this.read(reader, backupId);
    const stale = new Map<string, DerivedColumns>();
    for (const row of held.rows) {
      const columns = { ...policyColumnsOf(held, row), delete_at: closedAtOf(held, row) };
      const isSame = (['policy_id', 'policy_number', 'delete_at'] as const).every((key) => columns[key] === row[key]);
      if (!isSame) stale.set(row.manifest_id, columns);
    }
    return stale;
  }
}

const versionOf = ({ item }: HeldItem, row: BackupRow) =>
  item.versions.find(({ manifestId }) => manifestId === row.manifest_id);

function closedAtOf(held: HeldItem, row: BackupRow): number | null {
  const version = versionOf(held, row);
  return version === undefined ? null : closedAt(held.item, version);
}

function policyColumnsOf(held: HeldItem, row: BackupRow): Omit<DerivedColumns, 'delete_at'> {
  const { item, statements } = held;
  const { policy, policy_id, policy_number } = row;
  // Until a damaged statement is repaired, the row's number must not go back.
  const version = statements.every(isIntact) ? versionOf(held, row) : undefined;
  const { id, number } = newestPolicyOf(item, version, { id: policy_id, number: policy_number });
  const text = id === policy_id ? policy : statements.find((each) => each.id === id)?.text;
  return { policy: text ?? policy, policy_id: id, policy_number: number };
}
