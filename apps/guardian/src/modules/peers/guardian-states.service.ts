import { Injectable } from '@nestjs/common';
import type { GuardianReport, ReleaseReport } from '@wardkeep/operator';
import {
  hasRecordGap,
  latest,
  LIMITS,
  type Membership,
  memoryOf,
  parseGuardianIndex,
  restartNoticeEnd,
} from '@wardkeep/protocol/internal';
import { DatabaseReadiness } from '../../platform/health/database-readiness.js';
import { RollbackService } from '../../platform/rollback/rollback.service.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerStatusService } from './peer-status.service.js';
import { ReadinessGuardService } from './readiness-guard.service.js';

/** Says which guardians can release: this node from its own state, and its peers from their last probes. */
@Injectable()
export class GuardianStatesService {
  constructor(
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly rollback: RollbackService,
    private readonly storage: DatabaseReadiness,
    private readonly status: PeerStatusService,
  ) {}

  /** Reads only what is in memory, because strangers can ask for it. */
  describeOwn(membership: Membership): ReleaseReport {
    const memory = memoryOf(membership);
    const notBefore = restartNoticeEnd(latest(...memory.restarts));
    if (this.rollback.isRolledBack) return { state: 'restored', notBefore };
    if (!this.readiness.isReady || this.storage.obstacle !== null) return { state: 'unready', notBefore };
    return { state: hasRecordGap(memory) ? 'paused' : 'ready', notBefore };
  }

  /** The current guardians, of which this node must be one. */
  list(membership: Membership): GuardianReport[] {
    const own = this.federation.self(membership).index;
    return membership.current.guardians.map(({ index }) => ({
      index: parseGuardianIndex(index),
      ...(index === own ? this.describeOwn(membership) : this.#describePeer(index)),
    }));
  }

  #describePeer(index: number): ReleaseReport {
    const seen = this.status.findProbe(index);
    if (seen === null) return { state: 'away', notBefore: null };
    const report = seen.releases ?? { state: 'unready', notBefore: null };
    const isSkewed = Math.abs(seen.clockDifferenceMs ?? 0) > LIMITS.clockSkewSeconds * 1000;
    return isSkewed ? { ...report, state: 'unready' } : report;
  }
}
