import { Injectable } from '@nestjs/common';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { NonceRepository } from '../../../platform/nonces/nonce.repository.js';
import { claimProblem } from '../claim-problems.js';
import type { KnownFacts } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { type Objection, objectionsOf } from './objections.js';

const PURPOSE = 'dismissed-objection';
/** A report outlives its claim, and so must the answer to a question about it. */
const KEPT_MS = 100 * 366 * 86_400_000;

/** Remembers the objections and questions that this guardian has looked into. That ends its task, and no pause or dispute. */
@Injectable()
export class DismissalService {
  constructor(
    private readonly db: Database,
    private readonly nonces: NonceRepository,
    private readonly audit: AuditRepository,
    private readonly claimStatus: ClaimStatusService,
  ) {}

  isDismissed(id: string): Promise<boolean> {
    return this.nonces.isUsed(PURPOSE, decodeBase64url(id));
  }

  /** A guardian that approves a claim has also decided on the rejections that it knew of. */
  list(facts: KnownFacts, self: number | undefined): Promise<(Objection & { readonly isDismissed: boolean })[]> {
    const ownAt = facts.votes.findIndex(({ vote }) => vote.guardian === self && vote.decision === 'approve');
    const weighed = new Set<string>(facts.votes.slice(0, ownAt + 1).map(({ vote }) => vote.statement.id));
    return Promise.all(
      objectionsOf(facts).map(async (each) => ({
        ...each,
        isDismissed: weighed.has(each.id) || (await this.isDismissed(each.id)),
      })),
    );
  }

  /**
   * @param ids - The objections that the operator has seen, so that one that arrives meanwhile keeps its task.
   * @param questionIds - Those of the case's questions about owner keys, which are dismissed in the same way.
   * @throws ProblemError CLAIM_NOT_FOUND, OBJECTION_NOT_FOUND
   */
  async dismiss(
    claimId: string,
    ids: readonly string[],
    questionIds: readonly string[],
    operator: OperatorCaller,
  ): Promise<void> {
    await this.db.write(async (tx) => {
      const { facts, state } = await this.claimStatus.get(tx, claimId);
      const known = new Set([...objectionsOf(facts).map(({ id }) => id), ...questionIds]);
      if (!ids.every((id) => known.has(id)))
        throw claimProblem('OBJECTION_NOT_FOUND', 'the claim has no pause, rejection or question with this id');
      for (const id of ids) await this.nonces.useWithin(tx, PURPOSE, decodeBase64url(id), state.expiresAt + KEPT_MS);
      await this.audit.record(tx, operator, 'case.dismiss', claimId);
    });
  }
}
