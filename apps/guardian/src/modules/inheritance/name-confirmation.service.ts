import { Injectable } from '@nestjs/common';
import { isGround, type NameConfirmationRequest } from '@wardkeep/operator';
import { nameStateOf, type StatementId } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import { findApproval, requireDecidable } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { BackupMatchService } from '../claims/voting/backup-match.service.js';
import { DecisionService } from '../claims/voting/decision.service.js';
import { FederationService } from '../membership/federation.service.js';
import { VersionFloorService } from '../peers/version-floor.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { nameFactsOf } from './inheritance-facts.js';
import { InheritanceIdentityService } from './inheritance-identity.service.js';

/** Adds a name of the deceased to this guardian's approval, which cannot be signed twice. */
@Injectable()
export class NameConfirmationService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly floor: VersionFloorService,
    private readonly claimStatus: ClaimStatusService,
    private readonly people: InheritanceIdentityService,
    private readonly decisions: DecisionService,
    private readonly matches: BackupMatchService,
  ) {}

  /**
   * Signs nothing for a name that this guardian has already confirmed.
   *
   * @throws ProblemError CLAIM_CLOSED, CLAIM_NOT_JOINED, GUARDIAN_OUTDATED, IDENTITY_MISMATCH, IDENTITY_TRUNCATED,
   *   IDENTITY_UNREADABLE, NOT_APPROVED_HERE, NOT_ACTING, GROUND_MISMATCH, GROUNDS_EXHAUSTED
   */
  async confirm(
    claimId: StatementId,
    { identity, proof, match }: NameConfirmationRequest,
    operator: OperatorCaller,
  ): Promise<void> {
    await this.readiness.ensure();
    const claim = requireDecidable(await this.claimStatus.getClaim(claimId), this.clock.now());
    if (claim.kind !== 'inheritance')
      throw claimProblem('CLAIM_NOT_JOINED', 'only an inheritance claim has further names');
    await this.floor.ensure();
    const nameDigest = await this.people.digestOf(claim, identity);
    const matches = match === undefined ? [] : await this.matches.check(claim, match, operator, isGround(proof));
    await this.db.write(async (tx) => {
      const snapshot = await this.claimStatus.get(tx, claimId);
      requireDecidable(snapshot.claim, this.clock.now());
      const { index } = this.federation.self(snapshot.membership);
      if (findApproval(snapshot, index) === undefined)
        throw claimProblem('NOT_APPROVED_HERE', 'approve the claim first, with every name that the documents prove');
      await this.matches.sign(tx, claim, matches, operator);
      if (nameStateOf(nameDigest, nameFactsOf(snapshot)).confirmedBy.includes(index)) return;
      await this.decisions.renewApproval(tx, snapshot, operator);
      const statement = await this.federation.sign('name-confirmation', { claimId, nameDigest, proof });
      await this.decisions.record(tx, statement, operator, 'case.confirm-name');
    });
  }
}
