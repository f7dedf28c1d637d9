import { Injectable } from '@nestjs/common';
import type { ClaimedBackup } from '@wardkeep/protocol/internal';
import { HoldingProofService } from '../backups/enrolment/holding-proof.service.js';
import type { BackupSnapshot, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { FreezeService } from '../membership/freeze.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { HeldPartsService } from './held-parts.service.js';
import { decideRelease } from './release-decision.js';

/** Tells a claimant what this node would answer if she asked for a version now (promise 10). */
@Injectable()
export class ReleaseAnswerService {
  constructor(
    private readonly readiness: ReadinessGuardService,
    private readonly freeze: FreezeService,
    private readonly holdings: HoldingProofService,
    private readonly parts: HeldPartsService,
  ) {}

  /** @returns Nothing if this node would serve the version whole. */
  async find(
    snapshot: ClaimSnapshot,
    { row, on, isIncomplete }: BackupSnapshot,
    now: number,
  ): Promise<Pick<ClaimedBackup, 'refusal' | 'lacksPayload' | 'hasDamagedParts'>> {
    const verdict = decideRelease(snapshot, row.manifest_id, now);
    if (!verdict.allowed) return { refusal: verdict.code };
    if (isIncomplete || !this.readiness.isReady) return { refusal: 'NOT_ACTING' };
    if ((await this.freeze.find()) !== null) return { refusal: 'FEDERATION_FROZEN' };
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
}
