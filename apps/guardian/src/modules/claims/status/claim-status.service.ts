import { Injectable } from '@nestjs/common';
import {
  ballotsOf,
  claimRules,
  claimState,
  tallyBallot,
  type Ballot,
  type KnownVote,
  type Tally,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads, together } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { claimProblem } from '../claim-problems.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import { BackupStatusService } from './backup-status.service.js';
import { ClaimFactsService } from './claim-facts.service.js';
import type { ClaimSnapshot, KnownFacts, Ballots } from './claim-snapshot.js';

/**
 * Computes a claim's status with the protocol's pure functions. It needs only a few small reads, so it can run inside
 * the transaction that acts on the result.
 */
@Injectable()
export class ClaimStatusService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly backupStatus: BackupStatusService,
  ) {}

  /**
   * @param reader - The database, or the transaction that acts on the result.
   * @throws ProblemError CLAIM_NOT_FOUND
   */
  async get(reader: Reads, claimId: string): Promise<ClaimSnapshot> {
    const [claim, facts] = await together([this.getClaim(claimId, reader), this.facts.of(reader, claimId)]);
    return this.snapshotOf(reader, claim, facts);
  }

  /**
   * Like {@link get}, but looks up no backup until the claim is approved, so that neither the response nor its timing
   * reveals whether one exists.
   *
   * @throws ProblemError CLAIM_NOT_FOUND
   */
  async getForClaimant(claimId: string): Promise<ClaimSnapshot> {
    const [claim, facts] = await together([this.getClaim(claimId), this.facts.of(this.db, claimId)]);
    const before = await this.snapshotOf(this.db, { ...claim, lookup_tag: null }, facts);
    return before.state.approvedAt === null ? { ...before, claim } : this.snapshotOf(this.db, claim, facts);
  }

  /**
   * Returns only the stored row, which is enough to check who signed a request.
   *
   * @throws ProblemError CLAIM_NOT_FOUND
   */
  async getClaim(claimId: string, reader: Reads = this.db): Promise<ClaimRow> {
    const claim = await this.claims.find(reader, claimId);
    if (claim === null) throw claimProblem('CLAIM_NOT_FOUND', 'this guardian knows no claim with this id');
    return claim;
  }

  /** Like {@link get}, for a row, and optionally its facts, that the caller has already read. */
  async snapshotOf(reader: Reads, claim: ClaimRow, known?: KnownFacts): Promise<ClaimSnapshot> {
    const membership = await this.federation.current();
    const facts = known ?? (await this.facts.of(reader, claim.claim_id));
    const ballots = ballotsOf(facts.votes, facts.vouches, membership);
    const context = { membership, claim, facts, ballots };
    return this.complete({ ...context, ...(await this.backupStatus.evaluate(reader, context)) });
  }

  /** Like {@link snapshotOf} for several claims. Recovery claims on one identity take as many queries as one does. */
  async snapshotsOf(reader: Reads, claims: readonly ClaimRow[]): Promise<ClaimSnapshot[]> {
    const membership = await this.federation.current();
    const factsOf = await this.facts.ofEach(
      reader,
      claims.map((claim) => claim.claim_id),
    );
    const contexts = claims.map((claim) => {
      const facts = factsOf(claim.claim_id);
      return { membership, claim, facts, ballots: ballotsOf(facts.votes, facts.vouches, membership) };
    });
    return (await this.backupStatus.evaluateEach(reader, contexts)).map((each) => this.complete(each));
  }

  private complete(evaluated: Omit<ClaimSnapshot, 'state' | 'ballot' | 'tally'>): ClaimSnapshot {
    const { membership, claim, facts, ballots, backups } = evaluated;
    const state = claimState({
      claimId: claim.claim_id,
      kind: claim.kind,
      openedAt: claim.opened_at,
      admittedAt: facts.admittedAt,
      ballots,
      // A claim is also withdrawn, without a statement, when a later claim continues it.
      isWithdrawn: facts.isWithdrawn || claim.status === 'withdrawn',
      backups: backups.map((backup) => backup.state),
      defaultDelaySeconds: membership.policies[claimRules(claim.kind).delay],
      now: this.clock.now(),
    });
    return { ...evaluated, ...decisiveOf(ballots, claim.claim_id), state };
  }
}

/** The first ballot with an approval quorum or closing rejections, which stay final, or else the current one. */
function decisiveOf(ballots: Ballots, claimId: string): { readonly ballot: Ballot<KnownVote>; readonly tally: Tally } {
  const counted = ballots.map((ballot) => ({ ballot, tally: tallyBallot(ballot, claimId) }));
  const decided = counted.find(({ ballot: { config }, tally }) => {
    const { size } = config;
    return size.hasApprovalQuorum(tally.approvals.keys()) || size.hasClosingRejections(tally.rejecters);
  });
  const found = decided ?? counted.at(-1);
  if (found === undefined) throw new Error('membership has no current config');
  return found;
}
