import { Injectable } from '@nestjs/common';
import { memoize } from '@wardkeep/crypto/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, together, type Tx } from '../../platform/database/index.js';
import { fromInput } from '../../platform/problem/index.js';
import type { ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FreezeService } from '../membership/freeze.service.js';
import { requireReleasable, type Releasable } from './release-decision.js';

/** Long enough for the three steps of one guess. */
const REMEMBER_MS = 5000;
const MAX_REMEMBERED = 256;

interface Wanted {
  readonly claimId: string;
  readonly manifestId: string;
}

interface Allowed extends Pick<ClaimSnapshot, 'claim'> {
  readonly backup: Releasable;
}

/** Decides whether a claim gets a ticket, an evaluation or the parts of a version. */
@Injectable()
export class ReleaseGateService {
  readonly #last = memoize((): { allowed?: (Allowed & { readonly at: number }) | undefined } => ({}), MAX_REMEMBERED);

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly freeze: FreezeService,
    private readonly claimStatus: ClaimStatusService,
  ) {}

  /**
   * The decision, from the records as they are in the transaction that acts on it.
   *
   * @throws ProblemError FEDERATION_FROZEN, EPOCH_OVER, and as `requireReleasable`
   */
  async decide(tx: Tx, wanted: Wanted, configId: string): Promise<{ snapshot: ClaimSnapshot; backup: Releasable }> {
    const last = this.#last(keyOf(wanted));
    last.allowed = undefined;
    const [, snapshot] = await together([
      this.freeze.requireNotFrozen(tx),
      this.claimStatus.get(tx, wanted.claimId, wanted.manifestId),
    ]);
    await fromInput(() => snapshot.membership.requireCurrent(configId));
    const backup = requireReleasable(snapshot, wanted.manifestId, this.clock.now());
    last.allowed = { claim: snapshot.claim, backup, at: performance.now() };
    return { snapshot, backup };
  }

  /**
   * Spares a refused request its cryptography, quorum read and write. It permits nothing, so it may repeat the
   * result of the previous step.
   *
   * @throws ProblemError as `requireReleasable`
   */
  async precheck(wanted: Wanted): Promise<Allowed> {
    const { allowed } = this.#last(keyOf(wanted));
    if (allowed !== undefined && performance.now() - allowed.at < REMEMBER_MS) return allowed;
    const snapshot = await this.claimStatus.get(this.db, wanted.claimId, wanted.manifestId);
    return { claim: snapshot.claim, backup: requireReleasable(snapshot, wanted.manifestId, this.clock.now()) };
  }
}

const keyOf = ({ claimId, manifestId }: Wanted): string => `${claimId}/${manifestId}`;
