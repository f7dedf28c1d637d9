import { Injectable } from '@nestjs/common';
import {
  parseEnvelopeOf,
  isClosedStatus,
  isFinalClaimStatus,
  backupIdField,
  effectiveApprovalIds,
  statementIdField,
  type HeirsRecord,
  ballotsOf,
  claimRules,
  confirmedNames,
} from '@wardkeep/protocol/internal';
import { equalBytes } from '@wardkeep/crypto/internal';
import { Clock } from '../../platform/clock/clock.js';
import { type Reads, type Tx, together } from '../../platform/database/index.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import {
  type ClaimKindDefinition,
  type DetailCarrier,
  ClaimKindRegistry,
  type ApprovalRequest,
  type VoteFields,
} from '../claims/claim-kind.registry.js';
import { claimProblem } from '../claims/claim-problems.js';
import { ClaimNameRepository } from '../claims/claim-name.repository.js';
import { ClaimRepository, type ClaimRow } from '../claims/claim.repository.js';
import type { ClaimContext, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { ClaimFactsService } from '../claims/status/claim-facts.service.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementService } from '../statements/statement.service.js';
import { INHERITANCE_STATEMENT_TYPES, inheritanceFactsOf, laterChecksOf, nameFactsOf } from './inheritance-facts.js';
import { InheritanceIdentityService } from './inheritance-identity.service.js';
import { OwnerNotificationRepository } from './owner-notification.repository.js';
import { DateOfDeathService } from './date-of-death.service.js';
import { MeetingService } from './meeting.service.js';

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
    private readonly facts: ClaimFactsService,
    private readonly claimStatus: ClaimStatusService,
    private readonly identities: ClaimIdentityService,
    private readonly names: ClaimNameRepository,
    private readonly notices: OwnerNotificationRepository,
    private readonly federation: FederationService,
    private readonly intake: StatementService,
    private readonly people: InheritanceIdentityService,
    private readonly claims: ClaimRepository,
    private readonly clock: Clock,
    private readonly meetings: MeetingService,
    private readonly dates: DateOfDeathService,
  ) {
    kinds.register(this);
  }

  async approvalFields(claim: ClaimRow, { death }: ApprovalRequest): Promise<Partial<VoteFields>> {
    if (death === undefined)
      throw claimProblem(
        'DEATH_NOT_STATED',
        'an approval of an inheritance claim must state how the death was verified',
      );
    const proof = await this.people.deathProofOf(claim, death);
    await this.dates.requirePossible(claim, proof.date);
    return { death: proof };
  }

  async beforeStatusUpdate(tx: Tx, snapshot: ClaimSnapshot): Promise<boolean> {
    return (await this.meetings.rejectIfRefuted(tx, snapshot.claim)) || this.#certify(tx, snapshot);
  }

  /** Signs when this node first knew each backup's certificate, so an offline node need not restart the wait. */
  async #certify(tx: Tx, snapshot: ClaimSnapshot): Promise<boolean> {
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

  /** The lookup tags of those names of the deceased that q guardians have confirmed from documents. */
  async listTags(reader: Reads, context: ClaimContext): Promise<Uint8Array[]> {
    return (await this.#listConfirmed(reader, context)).map(({ tag }) => tag);
  }

  async #listConfirmed(reader: Reads, context: ClaimContext): Promise<{ tag: Uint8Array; since: number }[]> {
    const confirmed = confirmedNames(nameFactsOf(context));
    if (confirmed.size === 0) return [];
    return (await this.names.list(reader, context.claim.claim_id)).flatMap(({ digest, lookup_tag: tag }) => {
      const since = confirmed.get(digest);
      return since === undefined ? [] : [{ tag, since }];
    });
  }

  /** Loads the inputs of the protocol's `deriveClaim` that only an inheritance claim has. */
  async readHeirs(reader: Reads, context: ClaimContext, rows: readonly BackupRow[]): Promise<HeirsRecord> {
    const { claim, facts } = context;
    const backupIds = [...new Set(rows.map((row) => row.backup_id))];
    const [names, warnedAt, bouncedAt, continues] = await together([
      this.#listConfirmed(reader, context),
      this.notices.listTold(reader, claim.claim_id),
      this.notices.listBounces(reader, backupIds),
      this.#readEarlier(reader, context),
    ]);
    const matchedAt = new Map(facts.kindStatements.map((row) => [row.id, row.received_at]));
    const namedAt = new Map(
      names.flatMap(({ tag, since }) =>
        rows.filter((row) => equalBytes(row.lookup_tag, tag)).map((row) => [row.manifest_id, since] as const),
      ),
    );
    const laterChecks = laterChecksOf(context);
    return { ...inheritanceFactsOf(facts), laterChecks, matchedAt, namedAt, warnedAt, bouncedAt, continues };
  }

  async #readEarlier(
    reader: Reads,
    { claim, membership, focus, from }: ClaimContext,
  ): Promise<HeirsRecord['continues']> {
    const before = claim.continues_id === null ? null : await this.claims.find(reader, claim.continues_id);
    if (before === null || !claimRules(before.kind).isForHeirs) return null;
    const facts = await this.facts.of(reader, before.claim_id);
    const ballots = ballotsOf(facts.votes, facts.vouches, membership);
    const { record } = await this.claimStatus.readRecord(reader, {
      claim: before,
      membership,
      facts,
      ballots,
      focus,
      from,
    });
    return { claim: record, isSamePerson: this.identities.haveSameClaimant(before, claim) };
  }
}

/** Lists the backups that a guardian has certified. A statement based on a revoked vote must be signed again. */
function certifiedBy(guardian: number, { claim, facts, ballots }: ClaimSnapshot): ReadonlySet<string> {
  const stands = new Set(ballots.flatMap((ballot) => [...effectiveApprovalIds(claim.claim_id, ballot)]));
  const valid = inheritanceFactsOf(facts).certified.filter(({ body }) => body.votes.every((vote) => stands.has(vote)));
  return new Set(valid.filter(({ by }) => by.index === guardian).map(({ body }) => body.backupId));
}
