import { Inject, Injectable } from '@nestjs/common';
import type { VersionDamage } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';

/** A version is identified by its manifest id, evidence by `claimId/digest`. */
export type MarkKind = 'version' | 'evidence';
/** `unreadable` means that reading the row failed, so the damaged piece is unknown. */
export type Damage = VersionDamage | 'policy' | 'plan-key' | 'content' | 'unreadable';

/** Marks data that failed verification. The marks are the repair queue; a marked version does not count as held. */
@Injectable()
export class DamageMarkService {
  readonly #listeners: (() => void)[] = [];

  constructor(
    private readonly db: Database,
    private readonly settings: SettingsRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** @param listener - Called after a mark was added or changed in this process. */
  onMarked(listener: () => void): void {
    this.#listeners.push(listener);
  }

  async mark(kind: MarkKind, id: string, damage: readonly Damage[]): Promise<void> {
    const [name, value] = [`damaged-${kind}/${id}`, damage.join(' ')] as const;
    if ((await this.settings.find(name)) === value) return;
    this.log.warn({ kind, id, damage }, 'stored data is damaged');
    await this.db.write((tx) => this.settings.save(tx, name, value));
    for (const listener of this.#listeners) listener();
  }

  /** Marks a version within a transaction, unless it is already marked. Repair determines which piece is damaged. */
  async markUnreadable(tx: Tx, id: string): Promise<void> {
    if ((await this.settings.find(`damaged-version/${id}`, tx)) !== null) return;
    this.log.warn({ kind: 'version', id, damage: ['unreadable'] }, 'stored data is damaged');
    await this.settings.save(tx, `damaged-version/${id}`, 'unreadable');
    for (const listener of this.#listeners) tx.afterCommit(listener);
  }

  async clear(kind: MarkKind, id: string): Promise<void> {
    await this.db.write((tx) => this.settings.remove(tx, `damaged-${kind}/${id}`));
  }

  async has(kind: MarkKind, id: string): Promise<boolean> {
    return (await this.settings.find(`damaged-${kind}/${id}`)) !== null;
  }

  /** @param after - The last id of the previous page, or empty. */
  async page(kind: MarkKind, after: string, limit: number): Promise<string[]> {
    const prefix = `damaged-${kind}/` as const;
    return (await this.settings.page(prefix, after, limit)).map(({ key }) => key.slice(prefix.length));
  }

  async countAll(): Promise<{ backups: number; evidence: number }> {
    const countOf = (kind: MarkKind): Promise<number> => this.settings.count(`damaged-${kind}/`, '');
    return { backups: await countOf('version'), evidence: await countOf('evidence') };
  }
}
