import { Injectable, Inject } from '@nestjs/common';
import { backupIdField } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { PolicyIntegrityService } from '../backups/policies/policy-integrity.service.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { EvidenceRepository } from '../claims/evidence/evidence.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { EvidenceTransferService } from '../records/evidence-transfer.service.js';
import { ReportClient } from '../records/report.client.js';
import { evidenceKeyOf } from './damage-check.service.js';
import { HealthClient } from './health.client.js';

/** Restores the damaged parts of a backup's or claim's record from peers. */
@Injectable()
export class RecordRepairService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly client: HealthClient,
    private readonly reports: ReportClient,
    private readonly backups: BackupRepository,
    private readonly policies: PolicyIntegrityService,
    private readonly files: EvidenceTransferService,
    private readonly evidence: EvidenceRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Replaces damaged policies and plan keys with those in the peers' reports on the backup. */
  async repairPolicies(manifestId: string): Promise<void> {
    const row = await this.backups.findCommitted(this.db, manifestId);
    if (row === null) return;
    const { current: config } = await this.federation.current();
    const subject = { kind: 'backup', id: backupIdField.parse(row.backup_id) } as const;
    const reports = await this.reports.reports(await this.client.listPeers(), [subject], { config });
    const entries = (reports.get(subject.id) ?? []).flatMap((report) => report.entries);
    await this.policies.restore(manifestId, entries, config.epoch);
  }

  /** Replaces a damaged evidence file with a peer's copy that matches its digest. */
  async repairEvidence(id: string): Promise<void> {
    const [claimId, digest] = evidenceKeyOf(id);
    const file = (await this.evidence.list(this.db, claimId)).find((each) => each.digest === digest);
    if (file === undefined) return;
    const peers = await this.client.listPeers();
    const content = await this.files.download({ claimId, file, peers }, (copy) => copy.content);
    if (content === null) return;
    await this.db.write((tx) => this.evidence.replace(tx, claimId, digest, content));
    this.log.info({ claimId, digest }, 'evidence was restored from a peer');
  }
}
