import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';

const KEY = 'sync-lease';
const LEASE_MS = 15_000;

/** Elects one of a guardian's processes to replicate. A brief overlap is harmless: the work is idempotent. */
@Injectable()
export class ReplicationLeaseService {
  readonly #owner = randomUUID();
  #renewAt = 0;

  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    private readonly clock: Clock,
  ) {}

  /** Acquires or renews the lease as needed, and returns whether this process holds it. */
  async isHeld(): Promise<boolean> {
    // SQLite admits one process only.
    if (this.db.provider === 'sqlite') return true;
    if (performance.now() < this.#renewAt) return true;
    const renewAt = performance.now() + LEASE_MS / 2;
    const isHeld = await this.db.write(async (tx) => {
      const [owner, end] = (await this.settings.find(KEY, tx))?.split(' ') ?? [];
      // The clock is read only now, because the holder may have renewed while this transaction waited.
      const now = this.clock.now();
      const leftMs = Number(end) - now;
      // The holder's clock may be slightly ahead. A much later expiry was written before the clock was set back.
      if (owner !== undefined && owner !== this.#owner && leftMs > 0 && leftMs <= 2 * LEASE_MS) return false;
      await this.settings.save(tx, KEY, `${this.#owner} ${now + LEASE_MS}`);
      return true;
    });
    this.#renewAt = isHeld ? renewAt : 0;
    return isHeld;
  }
}
