import { Injectable } from '@nestjs/common';
import {
  parseEnvelopeOf,
  sealReleasedParts,
  verifyReleaseRequest,
  type ReleaseResponse,
  wipeParts,
  type KemOffer,
  verifyKemOffer,
  suiteOfManifest,
  type ReleaseRequest,
  sealedDigest,
} from '@wardkeep/protocol/internal';
import { Database, together, type Tx } from '../../../platform/database/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { upgradeNeeded } from '../../backups/storage/backup-problems.js';
import { PayloadRepository } from '../../backups/storage/payload.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { QuorumReadService } from '../../replication/quorum-read.service.js';
import { ClaimSettlementService } from '../../claims/status/claim-settlement.service.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { LogService } from '../../log/log.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { HeldPartsService } from '../held-parts.service.js';
import { ReleaseGateService } from '../release-gate.service.js';
import type { Releasable } from '../release-decision.js';
import { GuessCounterRepository } from '../attempts/guess-counter.repository.js';
import { getExpectedClaimant } from './expected-claimant.js';

/**
 * Releases this guardian's parts (secret shares) to a claimant. `requireReleasable` makes the decision, and the claim
 * key's signature on the request proves knowledge of the memorable information.
 */
@Injectable()
export class ReleaseService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly quorumRead: QuorumReadService,
    private readonly claimStatus: ClaimStatusService,
    private readonly gate: ReleaseGateService,
    private readonly parts: HeldPartsService,
    private readonly payloads: PayloadRepository,
    private readonly log: LogService,
    private readonly settlement: ClaimSettlementService,
    private readonly intake: StatementService,
    private readonly attempts: GuessCounterRepository,
  ) {}

  /**
   * Returns the parts, sealed to the claimant. The certificate, the request and the release are in the log before the
   * response is sent.
   *
   * @param text - A `release-request`, signed by the session key and the claim key.
   * @param withPayload - Whether to include the encrypted payload.
   * @throws ProblemError as `requireReleasable`, PARTS_NOT_HELD, PEERS_NOT_ASKED, SIGNATURE_MISSING, …
   */
  async release(text: string, withPayload: boolean, kem?: KemOffer): Promise<ReleaseResponse> {
    await this.readiness.ensure();
    const parsed = await fromInput(() => parseEnvelopeOf(text, 'release-request'));
    const { manifestId, claimId, path } = parsed.body;
    const [claim, row] = await together([this.claimStatus.getClaim(claimId), this.gate.precheck(parsed.body)]);
    const membership = await this.federation.current();
    const expected = { membership, claimId, manifestId, ...getExpectedClaimant(claim, row) };
    const self = this.federation.self(membership);
    const request = await fromInput(() => verifyReleaseRequest(parsed, expected, self.index));
    const kemKey = await fromInput(() => verifyKemOffer(kem, request.body.nonce));
    if (kemKey === null && suiteOfManifest(row.manifest) === 'wardkeep-2') throw upgradeNeeded();
    await this.quorumRead.ensure({ claimId, backupId: row.backup_id, manifestId });
    const { federationId, epoch, id: configId } = membership.current;
    const payload = withPayload ? await this.payloads.find(this.db, manifestId) : null;
    const held = await this.parts.get(manifestId, path, epoch);
    try {
      // The client binds the parts to the key that signs the release, which after a restore is not the config's key.
      const { signingKey: guardianKey } = this.federation.ownPosition(membership);
      const context = { federationId, epoch, guardianKey, recipient: kemKey ?? claim.sealing_key };
      const sealed = await sealReleasedParts({ ...context, requestId: request.id }, held);
      const release = await this.db.write((tx) => this.#record(tx, request, sealed, configId));
      return { release, sealed, ...(payload === null ? {} : { payload }) };
    } finally {
      wipeParts(held);
    }
  }

  /**
   * Signs and records the release, in the transaction that must commit before the parts leave the node. It decides here,
   * because a veto, a rejection or a new epoch may have arrived since the request began.
   */
  async #record(tx: Tx, request: ReleaseRequest, sealed: string, configId: string): Promise<string> {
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
