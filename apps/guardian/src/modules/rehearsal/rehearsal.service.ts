import { Injectable } from '@nestjs/common';
import { decodeBase64url, parsePoint } from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  isSameRehearsal,
  parseEnvelopeOf,
  rehearsalFieldsOf,
  rehearsalLimitDecision,
  rehearsalQuotaDecision,
  rehearsalTicketDecision,
  verifyRehearsalTickets,
  type EvaluateBody,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { fromInput, requireAllowed } from '../../platform/problem/index.js';
import { FederationService } from '../membership/federation.service.js';
import { attemptProblem } from '../release/attempt-problems.js';
import { OprfService } from '../release/attempts/oprf.service.js';
import { PathCommitmentsService } from '../release/path-commitments.service.js';
import { StatementService } from '../statements/statement.service.js';
import { RehearsalGateService } from './rehearsal-gate.service.js';
import { rehearsalProblem } from './rehearsal-problems.js';
import { RehearsalRecordService } from './rehearsal-record.service.js';

/** The three steps of a rehearsal (docs/protocol/rehearsal.md). Each throws as {@link RehearsalGateService}. */
@Injectable()
export class RehearsalService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly gate: RehearsalGateService,
    private readonly records: RehearsalRecordService,
    private readonly intake: StatementService,
    private readonly commitments: PathCommitmentsService,
    private readonly oprf: OprfService,
  ) {}

  async query(text: string): Promise<{ last: number; limit: number; epochPart: string }> {
    const query = await fromInput(() => parseEnvelopeOf(text, 'rehearsal-query'));
    const row = await this.gate.admit(query);
    const held = await this.commitments.find(this.db, row, 'recovery', await this.federation.current());
    if (held === null) throw attemptProblem('PARTS_NOT_HELD', "this guardian's commitments are missing or damaged");
    const { counter, own } = await this.records.read(this.db, query.body);
    // Refusing only the ticket would spend the number on the guardians that still have quota.
    requireAllowed(rehearsalQuotaDecision(own, row.owner_key, this.clock.now()), rehearsalProblem);
    return { ...counter, epochPart: held.epochPart };
  }

  /** Storing the ticket is what counts the guess, so the decision is in the same transaction. */
  async ticket(text: string): Promise<string> {
    const request = await fromInput(() => parseEnvelopeOf(text, 'rehearsal-request'));
    await this.gate.admit(request);
    const fields = rehearsalFieldsOf(request.body);
    return this.db.write(async (tx) => {
      await this.gate.require(tx, request.body);
      const { counter, own } = await this.records.read(tx, fields);
      const earlier = own.find(({ body }) => isSameRehearsal(body, fields));
      if (earlier !== undefined) return earlier.text;
      const ownerKey = request.body.signer.key;
      requireAllowed(rehearsalQuotaDecision(own, ownerKey, this.clock.now()), rehearsalProblem);
      requireAllowed(rehearsalTicketDecision(counter, fields.attempt), rehearsalProblem);
      const statement = await this.federation.sign('rehearsal-ticket', { ...fields, ownerKey });
      await this.intake.take(tx, { statement, origin: 'self' });
      return statement.text;
    });
  }

  /** Stores q tickets before it evaluates. */
  async evaluate(body: EvaluateBody): Promise<string> {
    const request = await fromInput(() => parseEnvelopeOf(body.request, 'rehearsal-request'));
    const row = await this.gate.admit(request);
    const fields = rehearsalFieldsOf(request.body);
    const alpha = await fromInput(() => parsePoint(decodeBase64url(body.alpha)));
    if (alphaDigestOf(alpha) !== fields.alphaDigest)
      throw attemptProblem('ALPHA_MISMATCH', 'alpha does not match the digest in the request');
    const membership = await this.federation.current();
    const tickets = await fromInput(() => verifyRehearsalTickets(body.tickets, membership, fields));
    await this.db.write(async (tx) => {
      await this.gate.require(tx, request.body);
      const stored = await this.records.read(tx, fields);
      requireAllowed(rehearsalLimitDecision(stored.counter, fields.attempt), rehearsalProblem);
      const signers = stored.tickets.filter((each) => isSameRehearsal(each.body, fields)).map(({ by }) => by.index);
      for (const statement of tickets)
        if (!signers.includes(statement.by.index)) await this.intake.take(tx, { statement, origin: 'client' });
    });
    const result = await this.oprf.applyShare(row, 'recovery', alpha, membership);
    return (await this.federation.sign('rehearsal-evaluation', { ...fields, ...result })).text;
  }
}
