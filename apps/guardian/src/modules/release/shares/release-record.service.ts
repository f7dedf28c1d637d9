import { Injectable } from '@nestjs/common';
import { type ReleaseRequest, sealedDigest } from '@wardkeep/protocol/internal';
import { together, type Tx } from '../../../platform/database/index.js';
import { ClaimSettlementService } from '../../claims/status/claim-settlement.service.js';
import { LogService } from '../../log/log.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { GuessCounterRepository } from '../attempts/guess-counter.repository.js';
import type { Releasable } from '../release-decision.js';
import { ReleaseGateService } from '../release-gate.service.js';

/** Signs and records a release, in the transaction that must commit before the parts leave the node. */
@Injectable()
export class ReleaseRecordService {
  constructor(
    private readonly federation: FederationService,
    private readonly log: LogService,
    private readonly gate: ReleaseGateService,
    private readonly settlement: ClaimSettlementService,
    private readonly intake: StatementService,
    private readonly attempts: GuessCounterRepository,
  ) {}

  /** Decides again inside the transaction, because a veto, a rejection or a new epoch may have arrived meanwhile. */
  async record(tx: Tx, request: ReleaseRequest, sealed: string, configId: string): Promise<string> {
    const { claimId, manifestId, path, attempt } = request.body;
    const { snapshot, backup } = await this.gate.decide(tx, request.body, configId);
    const certificate = certificateIds(backup);
    const release = await this.federation.sign('release', {
      claimId,
      manifestId,
      path,
      requestId: request.id,
      certificate,
      sealedDigest: sealedDigest(sealed),
    });
    await together([
      this.intake.take(
        tx,
        { statement: request, origin: 'client', skipEffects: true },
        { statement: release, origin: 'self' },
      ),
      this.attempts.addSuccess(tx, manifestId, path, attempt),
    ]);
    await this.settlement.release(tx, snapshot, manifestId);
    await this.log.integrateWithin(tx);
    return release.text;
  }
}

const certificateIds = ({ certificate }: Releasable) => certificate.approvals.map(({ statement }) => statement.id);
