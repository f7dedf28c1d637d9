import { Injectable } from '@nestjs/common';
import { isTakeOver, TAKE_OVER_TYPES, type WillsRecord } from '@wardkeep/protocol/internal';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { OwnerClaimsRegistry, type OwnerTakeOver } from '../backups/enrolment/owner-claims.registry.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { findBody, findHeader } from '../backups/storage/stored-backup.js';
import { type ClaimKindDefinition, ClaimKindRegistry } from '../claims/claim-kind.registry.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import type { ClaimContext, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { OwnerNotificationRepository } from '../inheritance/owner-notification.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { acceptedOf } from '../statements/accepted-statements.js';
import { MeetingService } from '../inheritance/meeting.service.js';
import { StatementRepository, type StatementRow } from '../statements/statement.repository.js';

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
    private readonly backups: BackupRepository,
    private readonly federation: FederationService,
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
        const { backupId, ownerKey, issuedAt } = body;
        return { by, backupId, ownerKey, issuedAt, knownAt: row.received_at };
      });
    return { matches, warnedAt: await this.notices.listTold(reader, claim.claim_id) };
  }

  /** Lists the backups that an owner key lost to a recovery, with their approvals, for the replaced device. */
  async findTakeOvers(ownerKey: string, missing: readonly string[]): Promise<OwnerTakeOver[]> {
    const rows = await this.statements.listTakeOvers(this.db, ownerKey, MAX_TAKE_OVERS);
    const found: OwnerTakeOver[] = [];
    for (const backupId of new Set([...missing, ...rows.map((row) => row.backup_id)])) {
      const row = rows.find((each) => each.backup_id === backupId) ?? (await this.findTakeOverFrom(ownerKey, backupId));
      if (row !== null)
        found.push({ backupId, at: row.received_at, approvals: await this.countApprovals(row.claim_id) });
    }
    return found.slice(0, MAX_TAKE_OVERS);
  }

  /** The take-over that replaced a key. Null for a key that never held the backup, which must learn nothing about it. */
  private async findTakeOverFrom(ownerKey: string, backupId: string): Promise<StatementRow | null> {
    const rows = await this.statements.list(this.db, { backup_id: backupId }, TAKE_OVER_TYPES);
    const [newest] = rows.length === 0 ? [] : await this.backups.listLive(this.db, backupId);
    if (newest === undefined || newest.owner_key === ownerKey) return null;
    const installedAt = rows.findLastIndex(({ text }) => {
      const body = findBody(text);
      return isTakeOver(body) && body.newOwnerKey === ownerKey;
    });
    const hasHeld = installedAt >= 0 || findHeader(newest)?.origin.ownerKey === ownerKey;
    return hasHeld ? (rows[installedAt + 1] ?? null) : null;
  }

  /** A guardian that joined later may lack the claim, and then knows only that it had a quorum. */
  private async countApprovals(claimId: string | null): Promise<number> {
    const claim = claimId === null ? null : await this.claims.find(this.db, claimId);
    if (claim === null) return (await this.federation.current()).size.approvalThreshold;
    return (await this.claimStatus.snapshotOf(this.db, { ...claim, lookup_tag: null })).tally.approvals.size;
  }
}
