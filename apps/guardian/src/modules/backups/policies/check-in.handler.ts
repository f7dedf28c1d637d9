import { Injectable } from '@nestjs/common';
import type { ParsedStatement, VerifiedStatement } from '@wardkeep/protocol/internal';
import type { Tx } from '../../../platform/database/index.js';
import { HandlesStatement, type StatementBound, type StatementHandler } from '../../statements/statement-handler.js';
import { OwnerStatementService } from './owner-statement.service.js';

const BOUNDS: readonly StatementBound[] = [
  { per: 'backup', max: 1, withinSeconds: 60 },
  { per: 'backup', max: 64, withinSeconds: 30 * 24 * 3600 },
];

/** Handles an owner's sign of life. Replicated urgently, because a check-in cancels an inheritance claim. */
@Injectable()
@HandlesStatement({
  type: 'check-in',
  shared: true,
  urgent: true,
  event: 'log',
  record: 'backup',
  backupScope: 'to every claim',
  bounds: BOUNDS,
})
export class CheckInHandler implements StatementHandler<'check-in'> {
  constructor(private readonly ownerStatements: OwnerStatementService) {}

  verify(checkIn: ParsedStatement<'check-in'>): Promise<VerifiedStatement<'check-in'>> {
    return this.ownerStatements.verify(checkIn);
  }

  /** Only charges the quota. Claims derive a check-in's effect from the stored statement. */
  apply(tx: Tx, checkIn: VerifiedStatement<'check-in'>): Promise<void> {
    return this.ownerStatements.charge(tx, checkIn);
  }
}
