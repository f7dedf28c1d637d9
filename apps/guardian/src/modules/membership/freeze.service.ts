import { Injectable } from '@nestjs/common';
import { type StatementId, statementIdField } from '@wardkeep/protocol/internal';
import type { Reads, Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { federationProblem } from './membership-problems.js';

const RETRY_AFTER_SECONDS = 5;

/**
 * Tracks whether this guardian is frozen for a reshare (docs/protocol/reshare.md). Until the reshare commits or aborts,
 * it signs nothing in the old epoch that the next epoch would need to know.
 */
@Injectable()
export class FreezeService {
  constructor(private readonly settings: SettingsRepository) {}

  /** @returns The id of the reshare that froze this guardian, or null. */
  async find(reader?: Reads): Promise<StatementId | null> {
    const text = await this.settings.find('frozen', reader);
    return text === null || text === '' ? null : statementIdField.parse(text);
  }

  /** Call it in the transaction that records the freeze statement. */
  async begin(tx: Tx, reshareId: StatementId): Promise<void> {
    await this.settings.save(tx, 'frozen', reshareId);
  }

  async end(tx: Tx): Promise<void> {
    await this.settings.save(tx, 'frozen', '');
  }

  /**
   * Call it in the transaction that records a ticket, an evaluation, a commit, a receipt or a release.
   *
   * @throws ProblemError FEDERATION_FROZEN.
   */
  async requireNotFrozen(reader?: Reads): Promise<void> {
    if ((await this.find(reader)) === null) return;
    const detail = 'the guardians are switching to a new epoch: try again in a minute or two';
    throw federationProblem('FEDERATION_FROZEN', detail, { retryAfter: RETRY_AFTER_SECONDS });
  }
}
