import { Injectable } from '@nestjs/common';
import type { TermsRequest } from '@wardkeep/operator';
import {
  findTerms,
  listTermsProposals,
  nextTermsNumber,
  termsDecision,
  type TermsProposal,
  type TermsVote,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Database, type Reads } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { defineProblems, requireAllowed } from '../../platform/problem/index.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { StatementService } from '../statements/statement.service.js';
import { StatementRepository } from '../statements/statement.repository.js';

const reject = defineProblems({
  /** Outside a trial, the terms give a recovery or an inheritance a default wait of less than seven days. */
  TERMS_DELAY_TOO_SHORT: 422,
  /** The proposal's number is not above that of the terms in force. */
  TERMS_OUTDATED: 409,
  /** This guardian has signed different terms with the same number. */
  TERMS_RIVAL_SIGNED: 409,
});

/** Changes the federation's terms (name and policies). The first vote on new terms is the proposal. */
@Injectable()
export class TermsService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly statements: StatementRepository,
    private readonly intake: StatementService,
    private readonly audit: AuditRepository,
  ) {}

  /**
   * @returns Proposed terms that are not in force yet, by ascending number.
   * @throws ProblemError NOT_SEALED.
   */
  async list(): Promise<TermsProposal[]> {
    const membership = await this.federation.current();
    const votes = await this.#votes(this.db);
    return listTermsProposals(votes, membership.with({ terms: findTerms(votes, membership) }));
  }

  /**
   * Votes for terms as this guardian, and returns {@link list}. A request without a number proposes. Idempotent.
   *
   * @throws ProblemError TERMS_DELAY_TOO_SHORT, TERMS_OUTDATED, TERMS_RIVAL_SIGNED, NOT_ACTING, NOT_SEALED, FEDERATION_MOVED.
   */
  async sign(operator: OperatorCaller, { number: chosen, name, policies }: TermsRequest): Promise<TermsProposal[]> {
    await this.readiness.ensure();
    await this.db.write(async (tx) => {
      const membership = await this.federation.current();
      const { index } = this.federation.self(membership);
      const votes = await this.#votes(tx);
      const terms = { number: chosen ?? nextTermsNumber(votes, membership), name, policies };
      const own = votes.filter(({ by }) => by.index === index);
      if (requireAllowed(termsDecision(terms, own, membership), reject).isSigned) return;
      const configId = membership.current.id;
      const statement = await this.federation.sign('federation-terms', { configId, ...terms });
      await this.intake.take(tx, { statement, origin: 'console' });
      await this.audit.record(tx, operator, 'federation.terms', `${terms.number} ${name}`);
    });
    await this.federation.refreshIfChanged();
    return this.list();
  }

  #votes(reader: Reads): Promise<TermsVote[]> {
    return this.statements.accepted(reader, 'federation-terms', { manifest_id: null });
  }
}
