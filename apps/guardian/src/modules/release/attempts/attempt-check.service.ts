import { Injectable } from '@nestjs/common';
import {
  attemptFieldsOf,
  parseEnvelopeOf,
  verifyAttemptRequest,
  type AttemptFields,
  type Membership,
} from '@wardkeep/protocol/internal';
import { together, Database, type Tx } from '../../../platform/database/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { FreezeService } from '../../membership/freeze.service.js';
import { attemptProblem } from '../attempt-problems.js';
import type { Releasable } from '../release-decision.js';
import { ReleaseGateService } from '../release-gate.service.js';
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
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly freeze: FreezeService,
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
    const { snapshot, backup } = await this.gate.decide(tx, attempt, attempt.configId);
    requirePath(attempt, backup);
    return { membership: snapshot.membership, backup, counter: await this.counters.readOf(tx, backup) };
  }

  /** As {@link require}, before the transaction; see `ReleaseGateService.precheck`. */
  async precheck(attempt: AttemptFields): Promise<Omit<AllowedAttempt, 'counter'>> {
    const [, { backup }] = await together([this.freeze.requireNotFrozen(this.db), this.gate.precheck(attempt)]);
    const membership = await this.federation.current();
    await fromInput(() => membership.requireCurrent(attempt.configId));
    requirePath(attempt, backup);
    return { membership, backup };
  }
}

function requirePath({ path }: AttemptFields, { on }: Releasable): void {
  if (path !== on) throw attemptProblem('ALPHA_MISMATCH', 'the attempt and the claim are for different paths');
}
