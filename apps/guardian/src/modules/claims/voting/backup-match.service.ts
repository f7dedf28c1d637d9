import { Injectable } from '@nestjs/common';
import type { BackupMatchRequest } from '@wardkeep/operator';
import {
  backupIdField,
  ballotsOf,
  claimRules,
  isReached,
  type MatchGround,
  matchesIn,
  needsMatch,
  type StatementId,
  statementIdField,
  WRONG_CONTACTS_PER_CLAIM,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { NonceRepository } from '../../../platform/nonces/nonce.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimRow } from '../claim.repository.js';
import { ClaimFactsService } from '../status/claim-facts.service.js';
import { findApproval, requireDecidable } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { DecisionService } from './decision.service.js';
import { type CheckedGround, GroundsService } from './grounds.service.js';

/** How long wrong statements are remembered: longer than any claim can be matched. */
const REMEMBERED_MS = 3 * 366 * 86_400_000;

/** What a guardian is about to sign. */
export type CheckedMatches = readonly {
  readonly backupId: string;
  readonly ground: MatchGround;
  readonly lostAt: number | null;
}[];

/** Signs this guardian's matches of backups that are locked by a name (docs/protocol/by-name.md). */
@Injectable()
export class BackupMatchService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly audit: AuditRepository,
    private readonly nonces: NonceRepository,
    private readonly federation: FederationService,
    private readonly floor: VersionFloorService,
    private readonly readiness: ReadinessGuardService,
    private readonly claimStatus: ClaimStatusService,
    private readonly facts: ClaimFactsService,
    private readonly grounds: GroundsService,
    private readonly decisions: DecisionService,
  ) {}

  /**
   * A match that did not come with this guardian's approval.
   *
   * @throws ProblemError CLAIM_CLOSED, NOT_APPROVED_HERE, NOT_ACTING, and as {@link check}
   */
  async match(claimId: StatementId, request: BackupMatchRequest, operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    const { claim } = await this.#getApproved(this.db, claimId);
    const matches = await this.check(claim, request, operator);
    await this.db.write(async (tx) => {
      const snapshot = await this.#getApproved(tx, claimId);
      await this.decisions.renewApproval(tx, snapshot, operator);
      await this.sign(tx, claim, matches, operator);
    });
  }

  async #getApproved(reader: Reads, claimId: string) {
    const snapshot = await this.claimStatus.get(reader, claimId);
    requireDecidable(snapshot.claim, this.clock.now());
    if (findApproval(snapshot, this.federation.self(snapshot.membership).index) === undefined)
      throw claimProblem('NOT_APPROVED_HERE', 'approve the claim before matching a backup');
    return snapshot;
  }

  /**
   * Before q approvals a guardian sees none of a deceased's backups, so a ground that fits none is then passed over in silence.
   *
   * @param isProof - Whether the grounds also stand in for a document, so that they must fit in any case.
   * @throws ProblemError GROUND_MISMATCH, GROUNDS_EXHAUSTED, GUARDIAN_OUTDATED, INVITE_MALFORMED
   */
  async check(
    claim: ClaimRow,
    request: BackupMatchRequest,
    operator: OperatorCaller,
    isProof = false,
  ): Promise<CheckedMatches> {
    await this.floor.ensure();
    const { isForHeirs } = claimRules(claim.kind);
    const lostAt = isForHeirs ? null : request.lostAt;
    const isSilent = isForHeirs && claim.approved_at === null && !isProof;
    const checked = await this.grounds.check(claim, { ...request, lostAt });
    const refusals = await this.db.write(async (tx) => {
      const found = [];
      for (const ground of checked) found.push(await this.#judge(tx, claim, ground, operator));
      return found;
    });
    const refusal = refusals.find((each) => each !== null);
    if (refusal !== undefined && !isSilent) throw refusal;
    return checked
      .filter((_, at) => refusals[at] === null)
      .flatMap(({ kind: ground, items }) =>
        items
          .filter(({ versions }) => versions.some(needsMatch))
          .map(({ record: { backupId } }) => ({ backupId, ground, lostAt })),
      );
  }

  /** Counts a wrong number or address. At the limit even a right one is refused, or the answer would still tell them apart. */
  async #judge(tx: Tx, { claim_id: claimId }: ClaimRow, { kind, items }: CheckedGround, operator: OperatorCaller) {
    const purpose = `wrong-contact/${claimId}`;
    const wrong = kind === 'contact' ? await this.nonces.count(tx, purpose) : 0;
    if (wrong >= WRONG_CONTACTS_PER_CLAIM)
      return claimProblem(
        'GROUNDS_EXHAUSTED',
        `the claimant has stated ${wrong} numbers or addresses that fit no backup`,
      );
    if (items.length > 0) return null;
    if (kind === 'contact')
      await this.nonces.useWithin(tx, purpose, Uint8Array.of(wrong), this.clock.now() + REMEMBERED_MS);
    await this.audit.record(tx, operator, 'case.wrong-ground', `${claimId} ${kind}`);
    return claimProblem('GROUND_MISMATCH', `the ground “${kind}” fits no backup under the claimed name`, {
      ground: kind,
      ...(kind === 'contact' && { triesLeft: WRONG_CONTACTS_PER_CLAIM - wrong - 1 }),
    });
  }

  /** Signs nothing that this guardian has already signed, unless that is cut off or the date of the loss is now earlier. */
  async sign(tx: Tx, claim: ClaimRow, matches: CheckedMatches, operator: OperatorCaller): Promise<void> {
    const claimId = statementIdField.parse(claim.claim_id);
    const membership = await this.federation.current();
    const { index } = this.federation.self(membership);
    for (const { backupId, ground, lostAt } of matches) {
      const { votes, vouches, backupMatches } = await this.facts.of(tx, claimId);
      const ballots = ballotsOf(votes, vouches, membership);
      const same = matchesIn(ballots.at(-1) ?? ballots[0], backupMatches).filter(
        (each) => each.by.index === index && each.backupId === backupId && each.ground === ground,
      );
      if (same.some((each) => lostAt === null || isReached(each.lostAt, lostAt))) continue;
      const fields = { claimId, backupId: backupIdField.parse(backupId), ground, lostAt };
      const statement = await this.federation.sign('backup-match', fields);
      await this.decisions.record(tx, statement, operator, 'case.match', `${claimId} ${backupId} ${ground}`);
    }
  }
}
