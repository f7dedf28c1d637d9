import { Injectable } from '@nestjs/common';
import {
  isFinalClaimStatus,
  type RecordReport,
  type RecordSubject,
  signingKeyField,
  unlessEmpty,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads } from '../../platform/database/index.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { VersionInviteService } from '../backups/storage/version-invite.service.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { OwnerRecordService } from '../claims/status/owner-record.service.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementRegistryService } from '../statements/statement-registry.service.js';
import { StatementRepository } from '../statements/statement.repository.js';

/** Reads this node's own copy of a record. */
@Injectable()
export class LocalRecordService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly registry: StatementRegistryService,
    private readonly statements: StatementRepository,
    private readonly backups: BackupRepository,
    private readonly claims: ClaimRepository,
    private readonly pending: PendingRecordService,
    private readonly owners: OwnerRecordService,
    private readonly invites: VersionInviteService,
  ) {}

  /**
   * The state of a record that its statements do not show, because it depended on conditions at the time.
   *
   * @param shared - Lets the backups of a crowded identity share the queries about it.
   */
  async stateOf(subject: RecordSubject, shared: Reads = this.db): Promise<Omit<RecordReport, 'entries'>> {
    if (subject.kind === 'backup') {
      const versions = await this.backups.listVersions(this.db, subject.id);
      const newest = versions.find((row) => row.committed_at !== null);
      if (newest === undefined) return { ownerKey: null };
      const history = unlessEmpty(await this.owners.getHistory(shared, newest));
      const invited = await this.invites.report(this.db, subject.id);
      return { ownerKey: signingKeyField.parse(newest.owner_key), ...history, invited };
    }
    const claim = await this.claims.find(this.db, subject.id);
    const abstains = this.federation.lacksParts || (await this.pending.findLocked(this.db, [subject])).size > 0;
    if (claim === null || abstains) return { ownerKey: null };
    const { status, closed_at: closedAt, expires_at: expiresAt } = claim;
    // Other backups of a released claim can be released until it expires.
    if (status === 'released') return { ownerKey: null, closedAt: this.clock.now() > expiresAt ? expiresAt : null };
    return { ownerKey: null, closedAt: isFinalClaimStatus(status) ? (closedAt ?? expiresAt) : null };
  }

  /** Lists a record's stored statements, with their attachments. */
  async listStatements({ kind, id }: RecordSubject) {
    const types = this.registry.typesWhere(({ record }) => record === kind);
    if (kind === 'claim') return this.statements.listWhole(this.db, { claim_id: id }, types);
    const versions = (await this.backups.listVersions(this.db, id)).map((row) => row.manifest_id);
    const unlocks =
      versions.length === 0 ? [] : await this.statements.listWhole(this.db, { manifest_id: versions }, ['unlock']);
    // With this order, a statement that arrives between two pages can repeat an entry but never hide one.
    return [...unlocks, ...(await this.statements.listWhole(this.db, { backup_id: id }, types))];
  }
}
