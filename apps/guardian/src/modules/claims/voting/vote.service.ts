import { Injectable } from '@nestjs/common';
import { isGround, signedDocuments, type VoteRequest } from '@wardkeep/operator';
import { FIXED_REASONS, ballotsOf, type StatementId } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { ClaimKindRegistry, type VoteFields } from '../claim-kind.registry.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimRow } from '../claim.repository.js';
import { DocumentCheckService } from '../identity/document-check.service.js';
import { ClaimFactsService } from '../status/claim-facts.service.js';
import { requireDecidable } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { BackupMatchService } from './backup-match.service.js';
import { DecisionService } from './decision.service.js';

/** Signs this guardian's votes. Repeating a decision returns the existing vote, so that the node never equivocates. */
@Injectable()
export class VoteService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly claimStatus: ClaimStatusService,
    private readonly facts: ClaimFactsService,
    private readonly documents: DocumentCheckService,
    private readonly kinds: ClaimKindRegistry,
    private readonly floor: VersionFloorService,
    private readonly decisions: DecisionService,
    private readonly matches: BackupMatchService,
  ) {}

  /**
   * @param request - The decision and, for an approval, the identity typed from the claimant's documents.
   * @param onSigned - Runs in the transaction that stores a new vote.
   * @throws ProblemError CLAIM_CLOSED, DEATH_NOT_STATED, IDENTITY_MISMATCH, IDENTITY_TRUNCATED, IDENTITY_UNREADABLE,
   *   VOTE_AFTER_REJECT, NOT_ACTING, GUARDIAN_OUTDATED, GROUND_MISMATCH, GROUNDS_EXHAUSTED
   */
  async vote(
    claimId: StatementId,
    request: VoteRequest,
    operator: OperatorCaller,
    onSigned?: (tx: Tx) => Promise<void>,
  ): Promise<string> {
    await this.readiness.ensure();
    const { decision } = request;
    const claim = requireDecidable(await this.claimStatus.getClaim(claimId), this.clock.now());
    const decided = await this.fieldsOf(claim, request);
    if (decision === 'approve' && (await this.findReplaced(this.db, claimId)) !== undefined) await this.floor.ensure();
    const matches =
      request.decision === 'approve' && request.match !== undefined
        ? await this.matches.check(claim, request.match, operator, isGround(request.formerName?.proof))
        : [];
    return this.db.write(async (tx) => {
      requireDecidable(await this.claimStatus.getClaim(claimId, tx), this.clock.now());
      const membership = await this.federation.current();
      const { index } = this.federation.self(membership);
      const { votes, vouches } = await this.facts.of(tx, claimId);
      const own = votes.filter(({ vote }) => vote.guardian === index);
      // Checked first: a revoked approval no longer counts and must not be returned as if it did.
      if (decision === 'approve' && own.some(({ vote }) => vote.decision === 'reject')) {
        throw claimProblem('VOTE_AFTER_REJECT', 'this guardian has rejected the claim, and a rejection is final');
      }
      // Before the vote, so that no node tells the claimant of an unmatched backup in between.
      await this.matches.sign(tx, claim, matches, operator);
      // A vote that is cut off, or from an earlier epoch and not yet vouched for, is cast again.
      const counted = ballotsOf(own, vouches, membership).at(-1)?.votes ?? [];
      const same = counted.find(({ vote }) => vote.decision === decision);
      if (same !== undefined) return same.vote.statement.id;
      const replaces = decision === 'approve' ? await this.findReplaced(tx, claimId) : undefined;
      const fields = { claimId, configId: membership.current.id, ...decided, ...(replaces && { replaces }) };
      const statement = await this.federation.sign('vote', fields);
      await this.decisions.record(tx, statement, operator, `case.${decision}`);
      await onSigned?.(tx);
      return statement.id;
    });
  }

  /** The last approval that this node signed with its present key, which a further one has to name. */
  private async findReplaced(reader: Reads, claimId: string): Promise<StatementId | undefined> {
    const { signingKey } = this.federation.ownPosition(await this.federation.current());
    const { votes } = await this.facts.of(reader, claimId);
    const own = votes.map(({ vote }) => vote.statement).filter(({ body }) => body.signer.key === signingKey);
    return own.findLast(({ body }) => body.decision === 'approve')?.id;
  }

  /** Builds the fields to sign. Absent fields are omitted, because `undefined` cannot be signed. */
  private async fieldsOf(claim: ClaimRow, request: VoteRequest): Promise<VoteFields> {
    const { decision, method, documents } = request;
    const common = { decision, documents, ...(method === undefined ? {} : { method }) };
    if (request.decision === 'reject') {
      const { reason } = request;
      if (reason === undefined) return common;
      return { ...common, reason: reason.kind === 'given-up' ? FIXED_REASONS['given-up'] : reason };
    }
    await this.documents.requireIdentity(claim, request);
    return {
      ...common,
      documents: signedDocuments(request),
      ...(await this.kinds.get(claim.kind).approvalFields?.(claim, request)),
    };
  }
}
