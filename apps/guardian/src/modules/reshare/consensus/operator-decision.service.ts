import { Injectable } from '@nestjs/common';
import type { ReshareSettlementRequest } from '@wardkeep/operator';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { ConsentService } from '../state/consent.service.js';
import { ReshareRecordService } from '../state/reshare-record.service.js';
import { ReshareSignerService } from '../state/reshare-signer.service.js';

const decisionProblem = defineProblems<'RESHARE_ASKS_NOTHING'>({
  /** The reshare needs no decision from this guardian. */
  RESHARE_ASKS_NOTHING: 409,
});

/** An operator's decisions during a reshare: consent, settlement and abort. */
@Injectable()
export class OperatorDecisionService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly reshares: ReshareRecordService,
    private readonly operatorConsent: ConsentService,
    private readonly signer: ReshareSignerService,
    private readonly audit: AuditRepository,
  ) {}

  /**
   * Consents to continuing without the missing guardians or backups.
   *
   * @param shown - The backups that the operator saw; by default all that the question lists.
   * @throws ProblemError RESHARE_NOT_FOUND; RESHARE_ASKS_NOTHING if no consent is needed.
   */
  async consent(operator: OperatorCaller, reshareId: string, shown?: readonly string[]): Promise<void> {
    const record = await this.reshares.get(reshareId);
    const { current } = await this.federation.current();
    const hasMoved = current.id === record.proposal.successor.id;
    const question = await this.operatorConsent.findQuestion(record, hasMoved);
    if (question === null) throw decisionProblem('RESHARE_ASKS_NOTHING', 'this reshare needs no consent now');
    await this.operatorConsent.allow(hasMoved ? 'erasing' : 'moving', record, question, shown);
    await this.db.write((tx) => this.audit.record(tx, operator, 'reshare.consent', reshareId));
  }

  /**
   * Signs the outcome of a disputed reshare, after operators have compared their guardians' views out of band.
   *
   * @param outcome - An outcome that some new guardians have prepared; null to abort.
   * @throws ProblemError RESHARE_NOT_FOUND; RESHARE_ASKS_NOTHING if the guardians can still decide, or this one has
   *   already settled.
   */
  async settle(operator: OperatorCaller, { reshareId, outcome }: ReshareSettlementRequest): Promise<void> {
    // A guardian that has entered the new epoch can settle too; it rolls back on an abort.
    const record = await this.reshares.get(reshareId);
    const { current: before } = record.membership;
    if (!record.needsSettlement) throw decisionProblem('RESHARE_ASKS_NOTHING', 'this reshare needs no settlement');
    if (record.isStranded && outcome !== null)
      throw decisionProblem(
        'RESHARE_ASKS_NOTHING',
        'too many guardians were restored: this reshare can only be aborted',
      );
    if (this.federation.findSelf(before) === null)
      throw decisionProblem('RESHARE_ASKS_NOTHING', 'only guardians of the old epoch can settle this reshare');
    const { id: successorId } = record.proposal.successor;
    const decision = outcome === null ? { successorId: null, courseId: null, root: null } : { successorId, ...outcome };
    await this.db.write(async (tx) => {
      if (!(await this.signer.signWithin(tx, 'reshare-settlement', { reshareId: record.id, ...decision }, before)))
        throw decisionProblem('RESHARE_ASKS_NOTHING', 'this guardian has already signed a settlement');
      await this.audit.record(tx, operator, 'reshare.settle', `${reshareId} ${outcome?.root ?? 'nothing changes'}`);
    });
  }

  /** Requests an abort. The reshare is aborted once q guardians vote for that. */
  async requestAbort(operator: OperatorCaller, reshareId: string): Promise<void> {
    await this.reshares.getOpen(reshareId);
    await this.db.write(async (tx) => {
      await this.operatorConsent.saveAbortRequest(tx, reshareId);
      await this.audit.record(tx, operator, 'reshare.call-off', reshareId);
    });
  }
}
