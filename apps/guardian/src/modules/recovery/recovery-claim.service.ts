import { Injectable } from '@nestjs/common';
import {
  policyInForce,
  backupState,
  type Ballot,
  type KnownVote,
  Membership,
  tallyBallot,
  hasOverrideQuorum,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads } from '../../platform/database/index.js';
import { OwnerClaimsRegistry, type OwnerTakeOver } from '../backups/enrolment/owner-claims.registry.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import {
  type ClaimKindDefinition,
  ClaimKindRegistry,
  type VersionEvaluator,
  type CheckUpEntry,
} from '../claims/claim-kind.registry.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import type { ClaimContext, KnownOverride, OverrideSubject, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { isRowIntact, findClaimedPath } from '../claims/status/stored-backup.js';
import { StatementRepository } from '../statements/statement.repository.js';

/** Capacity of a check-up response. */
const MAX_TAKE_OVERS = 64;

/** The kind of claim that an owner opens to regain access (docs/protocol/recovery.md). */
@Injectable()
export class RecoveryClaimService implements ClaimKindDefinition {
  readonly kind = 'recovery';
  readonly needsAdmission = false;
  readonly indexesNames = false;
  readonly statementTypes = [];
  readonly detailCarriers = [];

  constructor(
    kinds: ClaimKindRegistry,
    owners: OwnerClaimsRegistry,
    private readonly backups: BackupRepository,
    private readonly clock: Clock,
    private readonly statements: StatementRepository,
    private readonly db: Database,
    private readonly claims: ClaimRepository,
    private readonly claimStatus: ClaimStatusService,
  ) {
    kinds.register(this);
    owners.register(this);
  }

  mayClaim(row: BackupRow): boolean {
    return isRowIntact(row) && findClaimedPath(row.manifest, this.kind) !== null;
  }

  async listBackups(reader: Reads, { claim }: ClaimContext): Promise<BackupRow[]> {
    return claim.lookup_tag === null ? [] : this.backups.listByIdentity(reader, claim.lookup_tag);
  }

  prepare(_reader: Reads, { claim, ballots, membership }: ClaimContext): Promise<VersionEvaluator> {
    const { claim_id: claimId, opened_at: openedAt } = claim;
    const now = this.clock.now();
    return Promise.resolve(({ policies, vetoed, released }) => {
      const terms = policyInForce(policies, membership, openedAt);
      const state = backupState({ claimId, ballots, terms, vetoed, released, now });
      return { state, claimedSince: openedAt, guessCap: null };
    });
  }

  findOverride(
    signed: readonly KnownOverride[],
    about: OverrideSubject,
    ballot: Ballot<KnownVote>,
    membership: Membership,
  ) {
    const approvers = new Set(tallyBallot(ballot, about.claimId).approvals.keys());
    return hasOverrideQuorum(signed, about, approvers, membership) ? { since: null } : null;
  }

  /**
   * The claim is visible from its first approval, even a revoked one, which warns the owner before the delay begins.
   * Showing it earlier would tell anyone who planted a backup under that name that the person has asked for help.
   */
  checkUpEntries({ facts }: ClaimSnapshot): readonly CheckUpEntry[] | null {
    return facts.votes.some(({ vote }) => vote.decision === 'approve') ? [] : null;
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
