import { Injectable } from '@nestjs/common';
import { willStatusOf } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { ProblemError } from '../../platform/problem/index.js';
import type { BackupSnapshot, ClaimSnapshot, WillSnapshot } from '../claims/status/claim-snapshot.js';
import { FederationService } from '../membership/federation.service.js';
import { FreezeService } from '../membership/freeze.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { requireReleasable } from '../release/release-decision.js';

/** Puts a claimant's request to the checks that a real one passes, so that operators see the node's own answer (promise 10). */
@Injectable()
export class CaseGateService {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly freeze: FreezeService,
    private readonly readiness: ReadinessGuardService,
  ) {}

  /** @returns The error code with which this node would refuse the version now; null if it would release it. */
  async findRefusal(snapshot: ClaimSnapshot, { row }: BackupSnapshot): Promise<string | null> {
    try {
      requireReleasable(snapshot, row.manifest_id, this.clock.now());
    } catch (error) {
      if (error instanceof ProblemError) return error.code;
      throw error;
    }
    return this.#findObstacle(snapshot);
  }

  /** @returns Null unless this node would refuse the take-over of a will whose own conditions are met. */
  async findWillObstacle(snapshot: ClaimSnapshot, will: WillSnapshot): Promise<string | null> {
    if (willStatusOf(snapshot.state, will, this.clock.now()) !== 'ready') return null;
    return will.isIncomplete ? 'NOT_ACTING' : this.#findObstacle(snapshot);
  }

  /** What stops every release by this node. */
  async #findObstacle({ membership }: ClaimSnapshot): Promise<string | null> {
    if (this.federation.findSelf(membership.current) === null) return 'FEDERATION_MOVED';
    if (!this.readiness.isReady) return 'NOT_ACTING';
    return (await this.freeze.find()) === null ? null : 'FEDERATION_FROZEN';
  }
}
