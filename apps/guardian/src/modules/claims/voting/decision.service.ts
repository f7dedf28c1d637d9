import { Injectable } from '@nestjs/common';
import type { GuardianStatement } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import type { Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { StatementService } from '../../statements/statement.service.js';

/** Records a statement that an operator has had this guardian sign about a claim. */
@Injectable()
export class DecisionService {
  constructor(
    private readonly audit: AuditRepository,
    private readonly intake: StatementService,
  ) {}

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
