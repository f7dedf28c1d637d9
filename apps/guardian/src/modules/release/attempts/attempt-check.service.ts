import { Injectable } from '@nestjs/common';
import {
  attemptFieldsOf,
  parseEnvelopeOf,
  verifyAttemptRequest,
  type AttemptFields,
  type Membership,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { type Reads, together } from '../../../platform/database/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { FreezeService } from '../../membership/freeze.service.js';
import { attemptProblem } from '../attempt-problems.js';
import { requireReleasable, type Releasable } from '../release-decision.js';
import { GuessCounterService, type StoredCounter } from './guess-counter.service.js';

/** An attempt that passed every check except the one on its number. */
export interface AllowedAttempt {
  readonly membership: Membership;
  readonly backup: Releasable;
  readonly counter: StoredCounter;
}

/** The checks that tickets and evaluations share. */
@Injectable()
export class AttemptCheckService {
  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly freeze: FreezeService,
    private readonly claimStatus: ClaimStatusService,
    private readonly counters: GuessCounterService,
  ) {}

  /**
   * Parses an `attempt-request` and verifies its signature against the claim's session key.
   *
   * @throws ProblemError CLAIM_NOT_FOUND, SIGNATURE_INVALID, WRONG_CONFIG, EPOCH_OVER, …
   */
  async readRequest(text: string): Promise<AttemptFields> {
    const request = await fromInput(() => parseEnvelopeOf(text, 'attempt-request'));
    const { claim_id: claimId, session_key: sessionKey } = await this.claimStatus.getClaim(request.body.claimId);
    const membership = await this.federation.current();
    const { body } = await fromInput(() => verifyAttemptRequest(request, { membership, claimId, sessionKey }));
    return attemptFieldsOf(body);
  }

  /**
   * Requires that the backup is releasable to the attempt's claim, on the attempt's path.
   *
   * @param reader - The transaction that acts on the result, or the database for a preliminary check.
   * @throws ProblemError EPOCH_OVER, ALPHA_MISMATCH, and as `requireReleasable`
   */
  async require(reader: Reads, attempt: AttemptFields): Promise<AllowedAttempt> {
    const { manifestId, path } = attempt;
    const [, snapshot] = await together([
      this.freeze.requireNotFrozen(reader),
      this.claimStatus.get(reader, attempt.claimId),
    ]);
    const { membership } = snapshot;
    await fromInput(() => membership.requireCurrent(attempt.configId));
    const backup = requireReleasable(snapshot, manifestId, this.clock.now());
    if (path !== backup.on) throw attemptProblem('ALPHA_MISMATCH', 'the attempt and the claim are for different paths');
    const counter = await this.counters.readOf(reader, backup);
    return { membership, backup, counter };
  }
}
