import { Injectable } from '@nestjs/common';
import {
  attemptFieldsOf,
  parseEnvelopeOf,
  verifyAttemptRequest,
  type AttemptFields,
} from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { attemptProblem } from '../attempt-problems.js';
import type { Releasable } from '../release-decision.js';
import { ReleaseGateService } from '../release-gate.service.js';
import { GuessCounterService, type StoredCounter } from './guess-counter.service.js';

/** An attempt that passed every check except the one on its number. */
export interface AllowedAttempt {
  readonly backup: Releasable;
  readonly counter: StoredCounter;
}

/** The checks that tickets and evaluations share. */
@Injectable()
export class AttemptCheckService {
  constructor(
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly gate: ReleaseGateService,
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
   * @throws ProblemError EPOCH_OVER, ALPHA_MISMATCH, and as `requireReleasable`
   */
  async require(tx: Tx, attempt: AttemptFields): Promise<AllowedAttempt> {
    const { backup } = await this.gate.decide(tx, attempt, attempt.configId);
    if (attempt.path !== backup.on)
      throw attemptProblem('ALPHA_MISMATCH', 'the attempt and the claim are for different paths');
    return { backup, counter: await this.counters.readOf(tx, attempt.claimId, backup) };
  }
}
