import { Injectable } from '@nestjs/common';
import { type ClaimedBackup, willStatusOf } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { HoldingProofService } from '../backups/enrolment/holding-proof.service.js';
import type { BackupSnapshot, ClaimSnapshot, ItemSnapshot, WillSnapshot } from '../claims/status/claim-snapshot.js';
import { FederationService } from '../membership/federation.service.js';
import { FreezeService } from '../membership/freeze.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { HeldPartsService } from './held-parts.service.js';
import { findRefusal } from '../claims/status/release-verdict.js';

/** Tells claimants and operators what this node would answer to a request for an item now (promise 10). */
@Injectable()
export class ReleaseAnswerService {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly freeze: FreezeService,
    private readonly holdings: HoldingProofService,
    private readonly parts: HeldPartsService,
  ) {}

  /** @returns The code with which this node would refuse the version, without reading its shares; otherwise null. */
  async findRefusal(snapshot: ClaimSnapshot, backup: BackupSnapshot, now = this.clock.now()): Promise<string | null> {
    return findRefusal(snapshot, backup, now) ?? this.#findObstacle(snapshot, backup);
  }

  /** @returns Null unless this node would refuse the take-over of a will whose own conditions are met. */
  async findWillObstacle(snapshot: ClaimSnapshot, will: WillSnapshot): Promise<string | null> {
    return willStatusOf(snapshot.state, will, this.clock.now()) === 'ready' ? this.#findObstacle(snapshot, will) : null;
  }

  /** @returns Nothing if this node would serve the version whole. */
  async find(
    snapshot: ClaimSnapshot,
    backup: BackupSnapshot,
    now: number,
  ): Promise<Pick<ClaimedBackup, 'refusal' | 'lacksPayload' | 'hasDamagedParts'>> {
    const refusal = await this.findRefusal(snapshot, backup, now);
    if (refusal !== null) return { refusal };
    const { row, on } = backup;
    const { damage } = await this.holdings.check(row, snapshot.membership);
    // The damage may be on the version's other path.
    const parts = damage.includes('shares')
      ? await this.parts.inspect(row.manifest_id, on, snapshot.membership.current.epoch)
      : 'intact';
    if (parts === 'absent') return { refusal: 'PARTS_NOT_HELD' };
    return {
      ...(parts === 'damaged' && { hasDamagedParts: true }),
      ...(damage.includes('payload') && { lacksPayload: true }),
    };
  }

  /** What in this node's own state stops a release that the rules allow. */
  async #findObstacle({ membership }: ClaimSnapshot, { isIncomplete }: ItemSnapshot): Promise<string | null> {
    if (this.federation.findSelf(membership.current) === null) return 'FEDERATION_MOVED';
    if (isIncomplete || !this.readiness.isReady) return 'NOT_ACTING';
    return (await this.freeze.find()) === null ? null : 'FEDERATION_FROZEN';
  }
}
