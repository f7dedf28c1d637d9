import { Injectable, type OnModuleInit } from '@nestjs/common';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database } from '../../../../platform/database/index.js';
import { ClaimRepository } from '../../../claims/claim.repository.js';
import { ClaimExpiryWorker } from '../../../claims/retention/claim-expiry.worker.js';
import { ClaimStatusService } from '../../../claims/status/claim-status.service.js';
import { ClaimantQueueService } from '../../queue/claimant-queue.service.js';

/**
 * Evaluates the claims that the sweep skips but whose claimant may need a mail: those that lack approvals in their last
 * week, and released recoveries in the week after their expiry, which may have left a will behind.
 */
@Injectable()
export class ClaimDeadlinesService implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly claims: ClaimRepository,
    private readonly status: ClaimStatusService,
    private readonly queue: ClaimantQueueService,
    private readonly expiry: ClaimExpiryWorker,
  ) {}

  onModuleInit(): void {
    this.expiry.onSweep(() => this.#notifyDue());
  }

  async #notifyDue(): Promise<void> {
    const [now, week] = [this.clock.now(), LIMITS.lastNoticeSeconds * 1000];
    const undecided = await this.claims.listUndecided(this.database, now + week);
    const expired = await this.claims.listExpiredRecoveries(this.database, now - week, now);
    for (const claimId of [...undecided, ...expired])
      await this.database.write(async (tx) => this.queue.notifyDue(tx, await this.status.get(tx, claimId)));
  }
}
