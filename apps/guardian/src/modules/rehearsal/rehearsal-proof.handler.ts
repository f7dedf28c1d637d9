import { Injectable } from '@nestjs/common';
import {
  isSameRehearsal,
  MAX_ATTEMPTS,
  ProtocolError,
  verifyParsed,
  type ParsedStatement,
  type VerifiedStatement,
} from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { FederationService } from '../membership/federation.service.js';
import {
  HandlesStatement,
  isFromPeer,
  type AcceptContext,
  type StatementHandler,
} from '../statements/statement-handler.js';
import { RehearsalRecordService } from './rehearsal-record.service.js';

/** Accepts the claim key's proof that a rehearsal was right. */
@Injectable()
@HandlesStatement({
  type: 'rehearsal-proof',
  shared: true,
  urgent: false,
  event: 'log',
  record: 'backup',
  bounds: [{ per: 'version', max: MAX_ATTEMPTS }],
})
export class RehearsalProofHandler implements StatementHandler<'rehearsal-proof'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly records: RehearsalRecordService,
  ) {}

  async verify(
    statement: ParsedStatement<'rehearsal-proof'>,
    { origin }: AcceptContext,
  ): Promise<VerifiedStatement<'rehearsal-proof'>> {
    const { federationId } = await this.federation.current();
    const proof = verifyParsed(statement, {
      federationId,
      signerKey: await this.records.getClaimKey(this.db, statement.body),
    });
    // Replication can deliver a proof before its tickets.
    if (isFromPeer(origin)) return proof;
    const { counted } = await this.records.read(this.db, proof.body);
    if (!counted.some((each) => isSameRehearsal(each, proof.body)))
      throw new ProtocolError('WRONG_SUBJECT', 'this node has not counted the rehearsal');
    return proof;
  }

  /** The counter is derived from the stored statements. */
  apply(): Promise<void> {
    return Promise.resolve();
  }
}
