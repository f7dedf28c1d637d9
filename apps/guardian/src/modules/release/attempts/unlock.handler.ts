import { Injectable } from '@nestjs/common';
import { verifyUnlock, type GuardianStatement, type ParsedStatement } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../../statements/statement-handler.js';
import { claimProblem } from '../../claims/claim-problems.js';
import { GuessCounterService } from './guess-counter.service.js';

/** Accepts guardians' consent to raise a guess limit. */
@Injectable()
@HandlesStatement({
  type: 'unlock',
  shared: true,
  urgent: true,
  event: 'cases',
  record: 'backup',
  backupScope: 'to every claim',
  bounds: [{ per: 'version', max: 64 }],
})
export class UnlockHandler implements StatementHandler<'unlock'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly counters: GuessCounterService,
  ) {}

  async verify({ text, body }: ParsedStatement<'unlock'>): Promise<GuardianStatement<'unlock'>> {
    if ((await this.counters.headerLimit(this.db, body.manifestId, body.path)) === 0) {
      throw claimProblem('BACKUP_NOT_FOUND', 'the unlock refers to an unknown backup');
    }
    const membership = await this.federation.current();
    const { by, statement } = verifyUnlock(text, membership);
    membership.requireCurrent(by.configId);
    return statement;
  }

  async apply(tx: Tx, { body: { manifestId, path } }: GuardianStatement<'unlock'>): Promise<void> {
    const guessLimit = await this.counters.headerLimit(tx, manifestId, path);
    await this.counters.raiseLimit(tx, manifestId, path, guessLimit);
  }
}
