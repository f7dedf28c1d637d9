import { Injectable } from '@nestjs/common';
import { verifyGuardianStatement, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { claimProblem } from '../claim-problems.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimSettlementService } from '../status/claim-settlement.service.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { ClaimScopeService } from './claim-scope.service.js';
import { OVERRIDES_PER_CLAIM } from './own-overrides.js';

type OverrideType = 'override' | 'dated-override';

const TRAITS = { ...URGENT_CLAIM_TRAITS, backupScope: 'to every claim' } as const;
const BOUNDS = [
  { per: 'claim', max: OVERRIDES_PER_CLAIM },
  { per: 'backup', max: 64 },
] as const;

/** Accepts overrides. Once q guardians re-verify the claimant and sign, an owner key loses its rights after a delay. */
@Injectable()
@HandlesStatement({ type: 'override', ...TRAITS, bounds: BOUNDS })
export class OverrideHandler implements StatementHandler<'override'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly backups: BackupRepository,
    private readonly claimed: ClaimScopeService,
    private readonly claimStatus: ClaimStatusService,
    private readonly settlement: ClaimSettlementService,
  ) {}

  verify(statement: ParsedStatement<'override'>): Promise<GuardianStatement<'override'>> {
    return this.verifyAs(statement, 'override');
  }

  async verifyAs<T extends OverrideType>(
    { text, body }: ParsedStatement<OverrideType>,
    type: T,
  ): Promise<GuardianStatement<T>> {
    const claim = await this.claimStatus.getClaim(body.claimId);
    if ((await this.backups.findNewestCommitted(this.db, body.backupId)) === null) {
      throw claimProblem('BACKUP_NOT_FOUND', 'the override refers to an unknown backup');
    }
    await this.claimed.require(this.db, claim, body.backupId, { type, signerKey: body.signer.key });
    const membership = await this.federation.current();
    const statement = verifyGuardianStatement(text, type, membership);
    membership.requireCurrent(statement.by.configId);
    return statement;
  }

  async apply(tx: Tx, { body }: GuardianStatement<OverrideType>): Promise<void> {
    await this.settlement.settle(tx, body.claimId);
  }
}

/** Accepts dated overrides. A signer checks its own date, and no date counts unless q guardians reach it. */
@Injectable()
@HandlesStatement({ type: 'dated-override', ...TRAITS, bounds: BOUNDS })
export class DatedOverrideHandler implements StatementHandler<'dated-override'> {
  constructor(private readonly overrides: OverrideHandler) {}

  verify(statement: ParsedStatement<'dated-override'>): Promise<GuardianStatement<'dated-override'>> {
    return this.overrides.verifyAs(statement, 'dated-override');
  }

  apply(tx: Tx, statement: GuardianStatement<'dated-override'>): Promise<void> {
    return this.overrides.apply(tx, statement);
  }
}
