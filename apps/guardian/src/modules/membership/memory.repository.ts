import { Injectable } from '@nestjs/common';
import { hasRecordGap, type Membership } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import type { Reads, Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';

const StoredMemory = z.object({
  knownUntil: z.number().nullable().default(null),
  restarts: z.array(z.number()).readonly().default([]),
  standstills: z
    .array(z.object({ from: z.number(), to: z.number().nullable() }))
    .readonly()
    .default([]),
  /** The keys of the declared instances that the restarts account for. */
  declarations: z.array(z.string()).readonly().default([]),
  /** The restart of which this node tells owners, and the start of the gap that it closed. */
  notice: z.object({ at: z.number(), knownUntil: z.number() }).nullable().default(null),
});
export type StoredMemory = z.infer<typeof StoredMemory>;

/** The keys of the instances that were restored by declaration. */
export const declarationsOf = ({ instances }: Membership): string[] =>
  instances.filter(({ isAttended }) => isAttended).map(({ key }) => key);

/** Whether a memory has a gap, or has yet to account for one of these declarations. */
export const leavesDoubt = (stored: StoredMemory, declared: readonly string[]): boolean =>
  hasRecordGap(stored) || declared.some((key) => !stored.declarations.includes(key));

/** Whether this node's records have a gap, and when its waits started again. Decisions read it from the membership. */
@Injectable()
export class MemoryRepository {
  constructor(private readonly settings: SettingsRepository) {}

  async get(reader?: Reads): Promise<StoredMemory> {
    return StoredMemory.parse(JSON.parse((await this.settings.find('memory', reader)) ?? '{}'));
  }

  /** Whether a guardian was restored by declaration, and this node has yet to find out if a veto may have been lost. */
  async isInDoubt(membership: Membership): Promise<boolean> {
    const declared = declarationsOf(membership);
    return declared.length > 0 && leavesDoubt(await this.get(), declared);
  }

  save(tx: Tx, memory: StoredMemory): Promise<void> {
    return this.settings.save(tx, 'memory', JSON.stringify(memory));
  }

  /** When the share file that this machine was restored from was written; null if that is unknown. */
  async findFileDate(): Promise<number | null> {
    const text = await this.settings.find('restored-from');
    return text === null ? null : Number(text);
  }
}
