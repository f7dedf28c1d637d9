import { Injectable } from '@nestjs/common';
import type { WillsRecord } from '@wardkeep/protocol/internal';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { OwnerClaimsRegistry, type OwnerTakeOver } from '../backups/enrolment/owner-claims.registry.js';
import { type ClaimKindDefinition, ClaimKindRegistry } from '../claims/claim-kind.registry.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import type { ClaimContext, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { OwnerNotificationRepository } from '../inheritance/owner-notification.repository.js';
import { acceptedOf } from '../statements/accepted-statements.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { MeetingService } from '../inheritance/meeting.service.js';

/** Capacity of a check-up response. */
const MAX_TAKE_OVERS = 64;

/** The kind of claim that an owner opens to regain access (docs/protocol/recovery.md). */
@Injectable()
export class RecoveryClaimService implements ClaimKindDefinition {
  readonly kind = 'recovery';
  readonly needsAdmission = false;
  readonly indexesNames = false;
  readonly statementTypes = ['will-match'] as const;
  readonly detailCarriers = [];

  constructor(
    kinds: ClaimKindRegistry,
    owners: OwnerClaimsRegistry,
    private readonly statements: StatementRepository,
    private readonly db: Database,
    private readonly claims: ClaimRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly notices: OwnerNotificationRepository,
    private readonly meetings: MeetingService,
  ) {
    kinds.register(this);
    owners.register(this);
  }

  async afterStatusUpdate(tx: Tx, { claim, state }: ClaimSnapshot): Promise<void> {
    if (state.approvedAt !== null) await this.meetings.rejectDeathsOf(tx, claim);
  }

  async readWills(reader: Reads, { claim, facts }: ClaimContext): Promise<WillsRecord> {
    const matches = facts.kindStatements
      .filter(({ type }) => type === 'will-match')
      .map((row) => {
        const { by, body } = acceptedOf(row, 'will-match');
        return { by, backupId: body.backupId, ownerKey: body.ownerKey, knownAt: row.received_at };
      });
    return { matches, warnedAt: await this.notices.listTold(reader, claim.claim_id) };
  }

  /** Lists the backups that an owner key lost to a recovery, with their approvals, for the replaced device. */
  async findTakeOvers(ownerKey: string): Promise<OwnerTakeOver[]> {
    const found = new Map<string, OwnerTakeOver>();
    for (const row of await this.statements.listTakeOvers(this.db, ownerKey, MAX_TAKE_OVERS)) {
      const { claim_id: claimId, backup_id: backupId, received_at: at } = row;
      const claim = found.has(backupId) ? null : await this.claims.find(this.db, claimId);
      if (claim === null) continue;
      const { tally } = await this.claimStatus.snapshotOf(this.db, { ...claim, lookup_tag: null });
      found.set(backupId, { backupId, at, approvals: tally.approvals.size });
    }
    return [...found.values()];
  }
}
