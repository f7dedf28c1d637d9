import { Injectable } from '@nestjs/common';
import type { GuardianStatement } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import type { Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { type ClaimSnapshot, findApproval, isApprovalOutdated } from '../status/claim-snapshot.js';

/** Records a statement that an operator has had this guardian sign about a claim. */
@Injectable()
export class DecisionService {
  constructor(
    private readonly audit: AuditRepository,
    private readonly intake: StatementService,
    private readonly federation: FederationService,
  ) {}

  /**
   * A match, confirmation or override counts only with an approval in the same ballot. A guardian who signs one after a quorum was
   * lowered stands by her approval, which had its quorum, so the node signs that again and she need not repeat the whole vote.
   */
  async renewApproval(tx: Tx, snapshot: ClaimSnapshot, operator: OperatorCaller): Promise<void> {
    const { index } = this.federation.self(snapshot.membership);
    const approval = findApproval(snapshot, index);
    if (approval === undefined || !isApprovalOutdated(snapshot, index)) return;
    const { claimId, decision, method, documents, death } = approval.statement.body;
    const findings = { decision, documents, ...(method && { method }), ...(death && { death }) };
    const fields = { claimId, configId: snapshot.membership.current.id, ...findings };
    await this.record(tx, await this.federation.sign('vote', fields), operator, 'case.approve');
  }

  /** Stores and shares the statement, updates the claim's status, and writes the audit entry. */
  async record(
    tx: Tx,
    statement: GuardianStatement<
      | 'vote'
      | 'name-confirmation'
      | 'death-confirmation'
      | 'other-person'
      | 'override'
      | 'dated-override'
      | 'override-revocation'
      | 'match'
      | 'backup-match'
      | 'will-match'
      | 'hold'
    >,
    operator: OperatorCaller,
    action: string,
    subject: string = statement.body.claimId,
  ): Promise<void> {
    await this.intake.take(tx, { statement, origin: 'console' });
    await this.audit.record(tx, operator, action, subject);
  }
}
