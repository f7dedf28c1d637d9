import { Injectable } from '@nestjs/common';
import { evidenceDigest, type NameEvidenceRequest } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { DiskCapacityService } from '../../../platform/health/disk-capacity.service.js';
import type { Payload } from '../../../platform/http/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimSnapshot } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { EvidenceKeyService } from './evidence-key.service.js';
import { EvidenceQuotaService } from './evidence-quota.service.js';
import { EvidenceRepository } from './evidence.repository.js';

/** Receives evidence: first the signed list of documents, then, once a guardian has admitted the claim, the files. */
@Injectable()
export class EvidenceUploadService {
  constructor(
    private readonly db: Database,
    private readonly disk: DiskCapacityService,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly statements: StatementService,
    private readonly claimStatus: ClaimStatusService,
    private readonly evidence: EvidenceRepository,
    private readonly keys: EvidenceKeyService,
    private readonly quota: EvidenceQuotaService,
  ) {}

  /**
   * Accepts a list of documents and their sealed keys.
   *
   * @throws ProblemError ADMISSION_NEEDED, EVIDENCE_TOO_MUCH, CLAIM_NOT_FOUND, DISK_FULL, EPOCH_OVER, FEDERATION_MOVED,
   *   CLAIM_INVALID, …
   */
  async name({ evidence, parcels }: NameEvidenceRequest): Promise<void> {
    await this.federation.requireNotDeparted();
    await this.disk.assertCapacity();
    await fromInput(() => this.statements.accept({ text: evidence, parcels }, 'client'));
  }

  /**
   * Stores one encrypted document from the claimant's list.
   *
   * @param payload - The ciphertext. It is read only after the other checks pass.
   * @throws ProblemError CLAIM_NOT_FOUND, CLAIM_CLOSED, EVIDENCE_NOT_FOUND, EVIDENCE_DIGEST_MISMATCH,
   *   IDENTITY_UNREADABLE, DISK_FULL, EPOCH_OVER, FEDERATION_MOVED, and as `EvidenceQuotaService`
   */
  async add(claimId: string, digest: string, payload: Payload): Promise<void> {
    await this.federation.requireNotDeparted();
    const snapshot = requireOpenOrApproved(await this.claimStatus.getForClaimant(claimId, 0));
    const named = (await this.evidence.list(this.db, claimId)).find((each) => each.digest === digest);
    if (named === undefined) throw claimProblem('EVIDENCE_NOT_FOUND', 'the claim lists no evidence with this digest');
    const { size, isHere } = named;
    if (!isHere) {
      await this.quota.require(this.db, snapshot, size);
      await this.disk.assertCapacity(size);
    }
    const content = await payload.read();
    if (content.length !== size || evidenceDigest(content) !== digest) {
      throw claimProblem('EVIDENCE_DIGEST_MISMATCH', 'the file does not match the listed size and digest');
    }
    if (isHere) return;
    const key = await this.keys.open(snapshot.claim, digest);
    // No operator could open the file without its key.
    if (key === null)
      throw claimProblem('IDENTITY_UNREADABLE', 'the claimant did not seal a key for this file to this guardian');
    const sealed = await this.keys.encrypt(claimId, digest, key);
    await this.db.write(async (tx) => {
      await this.federation.requireEpoch(tx, sealed.key_epoch);
      await this.quota.require(tx, snapshot, size);
      // A file adds no statement, so this marker tells the guardian's other processes that one arrived.
      if (await this.evidence.store(tx, claimId, digest, { content, ...sealed }))
        await this.settings.save(tx, 'newest-evidence', digest);
    });
  }
}

function requireOpenOrApproved(snapshot: ClaimSnapshot): ClaimSnapshot {
  const { status } = snapshot.state;
  if (status === 'open' || status === 'approved') return snapshot;
  throw claimProblem('CLAIM_CLOSED', `claim is ${status}`, { claimStatus: status });
}
