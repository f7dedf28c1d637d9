import { Injectable, type OnModuleInit } from '@nestjs/common';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database } from '../../../../platform/database/index.js';
import { ClaimRepository } from '../../../claims/claim.repository.js';
import { ClaimExpiryWorker } from '../../../claims/retention/claim-expiry.worker.js';
import { ClaimStatusService } from '../../../claims/status/claim-status.service.js';
import { ClaimantQueueService } from '../../queue/claimant-queue.service.js';

/** Warns claimants in the last week of a claim that lacks approvals. The sweep itself evaluates only approved claims. */
@Injectable()
export class UndecidedClaimsService implements OnModuleInit {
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
    const before = this.clock.now() + LIMITS.lastNoticeSeconds * 1000;
    for (const claimId of await this.claims.listUndecided(this.database, before))
      await this.database.write(async (tx) => this.queue.notifyDue(tx, await this.status.get(tx, claimId)));
  }
}
