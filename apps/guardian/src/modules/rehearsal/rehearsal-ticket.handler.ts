import { Injectable } from '@nestjs/common';
import {
  countedRehearsals,
  isSameRehearsal,
  MAX_ATTEMPTS,
  verifyGuardianStatement,
  type GuardianStatement,
  type ParsedStatement,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../platform/database/index.js';
import { FederationService } from '../membership/federation.service.js';
import { HandlesStatement, type StatementHandler } from '../statements/statement-handler.js';
import { RehearsalMailService } from './rehearsal-mail.service.js';
import { RehearsalRecordService } from './rehearsal-record.service.js';

/** Accepts rehearsal tickets of any epoch. They have no `backupScope`, so that they never burden a claim's quorum read. */
@Injectable()
@HandlesStatement({
  type: 'rehearsal-ticket',
  shared: true,
  urgent: false,
  event: 'log',
  record: 'backup',
  bounds: [{ per: 'backup', max: MAX_ATTEMPTS }],
})
export class RehearsalTicketHandler implements StatementHandler<'rehearsal-ticket'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly records: RehearsalRecordService,
    private readonly mail: RehearsalMailService,
  ) {}

  async verify(statement: ParsedStatement<'rehearsal-ticket'>): Promise<GuardianStatement<'rehearsal-ticket'>> {
    const membership = await this.federation.current();
    const ticket = verifyGuardianStatement(statement, 'rehearsal-ticket', membership);
    // A restored database may lack the backup of its own ticket, and must still count it.
    if (this.federation.findSelf(membership.current)?.index !== ticket.by.index)
      await this.records.getClaimKey(this.db, ticket.body);
    return ticket;
  }

  async apply(tx: Tx, { body }: GuardianStatement<'rehearsal-ticket'>): Promise<void> {
    const tickets = (await this.records.read(tx, body)).tickets.filter((each) => isSameRehearsal(each.body, body));
    if (countedRehearsals(tickets, await this.federation.current(), null).length === 0) return;
    await this.mail.queue(tx, body, Math.max(...tickets.map((each) => each.body.issuedAt)));
  }
}
