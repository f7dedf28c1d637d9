import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import type { Tx } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const GuardianChange = z.object({
  /** The epoch in which guardians or their addresses changed. */
  epoch: z.int(),
  /** When that epoch began on this node, or the restore was acknowledged, in Unix milliseconds. */
  since: z.number(),
  /** The last owner key whose pushes are queued, the number of queued pushes, and whether all are queued. */
  push: z.object({ after: z.string(), count: z.int(), isQueued: z.boolean() }),
  /** The same for mail; `after` is null until this node begins. */
  mail: z.object({ after: z.string().nullable(), nextAt: z.number(), isQueued: z.boolean() }),
  /** Whether the mail server has accepted one of the messages. */
  hasSent: z.boolean(),
  isSentByPeer: z.boolean(),
});
export type GuardianChange = z.infer<typeof GuardianChange>;

const ChangeRecord = z.object({
  /** The config that was last examined. `urls` has its guardians' URLs at that time, by index. */
  configId: z.string(),
  urls: z.record(z.string(), z.string()),
  change: GuardianChange.nullable(),
  /** The last epoch in which a restore by declaration was a change. Later declarations in it send nothing more. */
  restoredEpoch: z.int().optional(),
});
export type ChangeRecord = z.infer<typeof ChangeRecord>;

/** Progress of the notifications about the last change of guardians. */
@Injectable()
export class GuardianChangeRepository {
  constructor(private readonly settings: SettingsRepository) {}

  async find(reader?: Tx): Promise<ChangeRecord | null> {
    const text = await this.settings.find('guardian-change', reader);
    return text === null ? null : ChangeRecord.parse(JSON.parse(text));
  }

  save(tx: Tx, record: ChangeRecord): Promise<void> {
    return this.settings.save(tx, 'guardian-change', JSON.stringify(record));
  }

  /**
   * @param edit - Receives the stored change, which another process may have advanced. Returns null to leave it unchanged.
   * @returns Whether it was changed; false if the change of another epoch has replaced it.
   */
  async update(
    tx: Tx,
    epoch: number,
    edit: (stored: GuardianChange) => Partial<GuardianChange> | null,
  ): Promise<boolean> {
    const record = await this.find(tx);
    if (record?.change?.epoch !== epoch) return false;
    const edited = edit(record.change);
    if (edited !== null) await this.save(tx, { ...record, change: { ...record.change, ...edited } });
    return edited !== null;
  }
}
