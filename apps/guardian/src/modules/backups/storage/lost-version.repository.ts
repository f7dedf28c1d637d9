import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import type { Reads, Tx } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

const KIND = 'lost-version/';
const PAGE = 5000;
const stored = z.tuple([z.enum(['suspected', 'confirmed']), z.coerce.number().int()]);

export interface LostVersion {
  readonly manifestId: string;
  /** An enrolment in flight can look like a loss, so a later comparison has to confirm it. */
  readonly status: 'suspected' | 'confirmed';
  /** When a comparison first found the loss, in milliseconds since 1970. */
  readonly since: number;
}

/** The versions that are committed here and that more than n − t guardians lack (docs/protocol/repair.md). */
@Injectable()
export class LostVersionRepository {
  constructor(private readonly settings: SettingsRepository) {}

  async has(reader: Reads, manifestId: string): Promise<boolean> {
    return (await this.settings.find(`${KIND}${manifestId}`, reader)) !== null;
  }

  async list(): Promise<LostVersion[]> {
    const found: LostVersion[] = [];
    for (;;) {
      const rows = await this.settings.page(KIND, found.at(-1)?.manifestId ?? '', PAGE);
      for (const { key, value } of rows) {
        const [status, since] = stored.parse(value.split(' '));
        found.push({ manifestId: key.slice(KIND.length), status, since });
      }
      if (rows.length < PAGE) return found;
    }
  }

  count(status?: LostVersion['status']): Promise<number> {
    return this.settings.count(KIND, status ?? '');
  }

  save(tx: Tx, { manifestId, status, since }: LostVersion): Promise<void> {
    return this.settings.save(tx, `${KIND}${manifestId}`, `${status} ${String(since)}`);
  }

  async remove(tx: Tx, manifestId: string): Promise<void> {
    await this.settings.remove(tx, `${KIND}${manifestId}`);
  }
}
