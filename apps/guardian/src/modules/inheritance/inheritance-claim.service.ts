import { Injectable } from '@nestjs/common';
import {
  parseEnvelopeOf,
  type OverrideRequest,
  type Approval,
  isOverrideDateValid,
  isClosedStatus,
  isFinalClaimStatus,
  backupIdField,
  effectiveApprovalIds,
  statementIdField,
  type HeirsRecord,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import type { Reads, Tx } from '../../platform/database/index.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import {
  type ClaimKindDefinition,
  type DetailCarrier,
  ClaimKindRegistry,
  type ApprovalRequest,
  type VoteFields,
} from '../claims/claim-kind.registry.js';
import { claimProblem } from '../claims/claim-problems.js';
import { ClaimRepository, type ClaimRow } from '../claims/claim.repository.js';
import type { ClaimContext, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementService } from '../statements/statement.service.js';
import { HeirsRecordService } from './heirs-record.service.js';
import { INHERITANCE_STATEMENT_TYPES, inheritanceFactsOf } from './inheritance-facts.js';
import { InheritanceIdentityService } from './inheritance-identity.service.js';

/** The kind of claim that heirs open after an owner's death (docs/protocol/inheritance.md). */
@Injectable()
export class InheritanceClaimService implements ClaimKindDefinition {
  readonly kind = 'inheritance';
  readonly needsAdmission = true;
  readonly indexesNames = true;
  readonly statementTypes = INHERITANCE_STATEMENT_TYPES;
  readonly detailCarriers: readonly DetailCarrier[] = [
    {
      type: 'join',
      open: (statement, purpose) => this.people.openJoin(statement, purpose),
      digestsOf: (text) => [parseEnvelopeOf(text, 'join').body.claimantDigest],
    },
    {
      type: 'death-notice',
      open: ({ id, text }) => this.people.openDeathNotice(id, parseEnvelopeOf(text, 'death-notice').body),
    },
  ];

  constructor(
    kinds: ClaimKindRegistry,
    private readonly records: HeirsRecordService,
    private readonly federation: FederationService,
    private readonly intake: StatementService,
    private readonly people: InheritanceIdentityService,
    private readonly claims: ClaimRepository,
    private readonly clock: Clock,
  ) {
    kinds.register(this);
  }

  listTags(reader: Reads, context: ClaimContext): Promise<Uint8Array[]> {
    return this.records.listTags(reader, context);
  }

  readHeirs(reader: Reads, context: ClaimContext, rows: readonly BackupRow[]): Promise<HeirsRecord> {
    return this.records.read(reader, context, rows);
  }

  async approvalFields(claim: ClaimRow, { death }: ApprovalRequest): Promise<Partial<VoteFields>> {
    if (death === undefined)
      throw claimProblem(
        'DEATH_NOT_STATED',
        'an approval of an inheritance claim must state how the death was verified',
      );
    return { death: await this.people.deathProofOf(claim, death) };
  }

  /** Dates the compromise of the owner key, by default to the death and never earlier. */
  overrideFields({ since }: OverrideRequest, approval: Approval, issuedAt: number): { readonly since?: number } {
    const { death } = approval.statement.body;
    if (death === undefined) return {};
    const dated = { since: since ?? Date.parse(death.date) };
    if (isOverrideDateValid({ ...dated, issuedAt }, death)) return dated;
    throw claimProblem('SINCE_INVALID', 'the date of the compromise must not be before the death or in the future');
  }

  /** Signs when this node first knew each backup's certificate, so an offline node need not restart the wait. */
  async beforeStatusUpdate(tx: Tx, snapshot: ClaimSnapshot): Promise<boolean> {
    const { claim, backups, membership } = snapshot;
    const self = this.federation.findSelf(membership.current);
    // After one backup is released, others may still follow.
    const isOver = isFinalClaimStatus(claim.status) && claim.status !== 'released';
    if (isOver || self === null) return false;
    const noted = certifiedBy(self.index, snapshot);
    const wanted = new Map(
      backups.flatMap(({ row, state: { certificate, heirs } }) =>
        certificate === null || noted.has(row.backup_id) ? [] : [[row.backup_id, { certificate, heirs }] as const],
      ),
    );
    const own = inheritanceFactsOf(snapshot.facts).certified.filter(({ by }) => by.index === self.index);
    for (const [backupId, { certificate, heirs }] of wanted) {
      // After a revoked approval, the others may have formed a certificate all along.
      const isAgain = own.some(({ body }) => body.backupId === backupId);
      const at = (isAgain ? heirs?.certifiedAt : null) ?? this.clock.now();
      const votes = certificate.approvals.map(({ statement }) => statement.id);
      const claimId = statementIdField.parse(claim.claim_id);
      const fields = { claimId, backupId: backupIdField.parse(backupId), votes, at };
      const statement = await this.federation.sign('certified', fields);
      await this.intake.take(tx, { statement, origin: 'self', skipEffects: true });
    }
    return wanted.size > 0;
  }

  /** Withdraws the claim that this one continues once this one has a certificate: an heir has one live claim. */
  async afterStatusUpdate(tx: Tx, { claim, state, backups }: ClaimSnapshot): Promise<void> {
    if (claim.continues_id === null || isClosedStatus(state.status)) return;
    if (backups.every(({ state: own }) => (own.heirs?.earlier ?? null) === null)) return;
    const before = await this.claims.find(tx, claim.continues_id);
    // A released claim may be waiting for other backups, which must not go to the holder of the lost device.
    if (before === null || (isFinalClaimStatus(before.status) && before.status !== 'released')) return;
    const { claim_id: claimId, status, approved_at: approvedAt, expires_at: expiresAt } = before;
    const ended = { status: 'withdrawn', approvedAt, expiresAt } as const;
    if (!(await this.claims.move(tx, claimId, status, ended, this.clock.now())))
      throw new Error('continued claim changed during the transaction');
  }
}

/** Lists the backups that a guardian has certified. A statement based on a revoked vote must be signed again. */
function certifiedBy(guardian: number, { claim, facts, ballots }: ClaimSnapshot): ReadonlySet<string> {
  const stands = new Set(ballots.flatMap((ballot) => [...effectiveApprovalIds(claim.claim_id, ballot)]));
  const valid = inheritanceFactsOf(facts).certified.filter(({ body }) => body.votes.every((vote) => stands.has(vote)));
  return new Set(valid.filter(({ by }) => by.index === guardian).map(({ body }) => body.backupId));
}
