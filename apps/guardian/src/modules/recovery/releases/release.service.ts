import { Injectable } from '@nestjs/common';
import {
  parseEnvelopeOf,
  sealedDigest,
  sealReleasedParts,
  verifyReleaseRequest,
  type ReleaseAnswer,
  type ReleaseRequest,
} from '@wardkeep/protocol';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/database.js';
import { fromInput } from '../../../platform/problem/index.js';
import { wipeParts } from '../../enrolment/parts-at-rest.js';
import { PayloadRepository } from '../../enrolment/payload.repository.js';
import { FederationService } from '../../federation-core/federation.service.js';
import { Freeze } from '../../federation-core/freeze.js';
import { LogService } from '../../log/log.service.js';
import { ActingGate } from '../../peers/acting-gate.js';
import { ClaimInquiry } from '../../sync/claim-inquiry.js';
import { StatementStore } from '../../statements/statement-store.js';
import { AttemptRepository } from '../attempts/attempt.repository.js';
import { HeldPartsReader } from '../attempts/held-parts.js';
import { ClaimSettling } from '../standing/claim-settling.js';
import { requireReleasable, type Releasable } from '../standing/release-conditions.js';
import { ReleaseRepository } from '../standing/release.repository.js';
import { StandingService } from '../standing/standing.service.js';

/** Hands this guardian's parts to a claimant who holds the certificate, has waited, and proved the memorable information. */
@Injectable()
export class ReleaseService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly freeze: Freeze,
    private readonly gate: ActingGate,
    private readonly inquiry: ClaimInquiry,
    private readonly log: LogService,
    private readonly standing: StandingService,
    private readonly settling: ClaimSettling,
    private readonly store: StatementStore,
    private readonly attempts: AttemptRepository,
    private readonly releases: ReleaseRepository,
    private readonly parts: HeldPartsReader,
    private readonly payloads: PayloadRepository,
  ) {}

  /**
   * Releases this guardian's parts. The certificate, the request and the release are in the log before anything is answered.
   *
   * @param text - A `release-request`, signed by session key and claim key.
   * @param withPayload - Whether to send C too.
   * @throws ProblemError as `requireReleasable`, PARTS_NOT_HELD, PEERS_NOT_ASKED, SIGNATURE_MISSING, …
   */
  async release(text: string, withPayload: boolean): Promise<ReleaseAnswer> {
    await this.gate.ensure();
    const parsed = await fromInput(() => parseEnvelopeOf(text, 'release-request'));
    const { manifestId, claimId, path } = parsed.body;
    const standing = await this.standing.get(this.db, claimId);
    const { membership, claim } = standing;
    const backup = requireReleasable(standing, manifestId, this.clock.now());
    const keys = { sessionKey: claim.session_key, claimKey: backup.path.claimKey };
    const expected = { membership, claimId, manifestId, path: backup.on, ...keys };
    const self = this.federation.self(membership);
    const request = await fromInput(() => verifyReleaseRequest(parsed, expected, self.index));
    await this.inquiry.ensure({ claimId, backupId: backup.row.backup_id, manifestId });
    const { federationId, epoch, id: configId } = membership.current;
    const payload = withPayload ? await this.payloads.find(this.db, manifestId) : null;
    const held = await this.parts.get(manifestId, path, epoch);
    try {
      // The client opens the parts under the key that signs the release. After a restore that is not the key in the config.
      const { signingKey: guardianKey } = this.federation.seat(membership);
      const context = { federationId, epoch, guardianKey, recipient: claim.sealing_key };
      const sealed = await sealReleasedParts({ ...context, requestId: request.id }, held);
      const release = await this.db.write((tx) => this.record(tx, request, sealed, configId));
      return { release, sealed, ...(payload === null ? {} : { payload }) };
    } finally {
      wipeParts(held);
    }
  }

  /** Judges the claim once more, in the unit that records the release: a veto, a rejection or a new epoch may have come meanwhile. */
  private async record(tx: Tx, request: ReleaseRequest, sealed: string, configId: string): Promise<string> {
    await this.freeze.requireNone(tx);
    const { claimId, manifestId, path, attempt } = request.body;
    const now = this.clock.now();
    const standing = await this.standing.get(tx, claimId);
    await fromInput(() => standing.membership.requireCurrent(configId));
    const certificate = certificateIds(requireReleasable(standing, manifestId, now));
    const release = await this.federation.sign('release', {
      claimId,
      manifestId,
      path,
      requestId: request.id,
      certificate,
      sealedDigest: sealedDigest(sealed),
    });
    await this.store.record(tx, [
      { statement: request, shared: true, origin: 'client' },
      { statement: release, shared: true, origin: 'self' },
    ]);
    const row = { claim_id: claimId, manifest_id: manifestId, path, release_id: release.id, released_at: now };
    await this.releases.insert(tx, row);
    await this.attempts.addSuccess(tx, manifestId, path, attempt);
    await this.settling.release(tx, standing);
    await this.log.integrateWithin(tx);
    return release.text;
  }
}

const certificateIds = ({ certificate }: Releasable) => certificate.approvals.map(({ statement }) => statement.id);
