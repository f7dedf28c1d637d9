import { Injectable } from '@nestjs/common';
import { insertIfAbsent, kysely, type Reads, type Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';

/**
 * Whether owners were notified of an heirs' certificate: one row per claim and backup once any channel accepted the
 * message, and one setting per backup whose owner's mail bounced. Under a recovery, a row dates the first attempt to warn
 * of a will's take-over. Times are Unix milliseconds.
 */
@Injectable()
export class OwnerNotificationRepository {
  constructor(private readonly settings: SettingsRepository) {}

  /** When each owner was first notified, by backup id. */
  async listTold(reader: Reads, claimId: string): Promise<ReadonlyMap<string, number>> {
    const query = kysely.selectFrom('owner_notices').select(['backup_id', 'told_at']).where('claim_id', '=', claimId);
    return new Map((await reader.all(query)).map((row) => [row.backup_id, row.told_at]));
  }

  async insert(tx: Tx, claimId: string, backupId: string, notifiedAt: number): Promise<void> {
    await tx.run(insertIfAbsent('owner_notices', { claim_id: claimId, backup_id: backupId, told_at: notifiedAt }));
  }

  /** Makes every running wait depend on a new warning. */
  async forgetBefore(tx: Tx, time: number): Promise<void> {
    await tx.run(kysely.deleteFrom('owner_notices').where('told_at', '<', time));
  }

  /** When the last bounce was recorded, by backup id. */
  async listBounces(reader: Reads, backupIds: readonly string[]): Promise<ReadonlyMap<string, number>> {
    if (backupIds.length === 0) return new Map();
    const times = await this.settings.findEach(
      backupIds.map((id) => `bounced/${id}` as const),
      reader,
    );
    return new Map(backupIds.flatMap((id, at) => (times[at] === null ? [] : [[id, Number(times[at])] as const])));
  }

  saveBounce(tx: Tx, backupId: string, recordedAt: number): Promise<void> {
    return this.settings.save(tx, `bounced/${backupId}`, String(recordedAt));
  }
}
