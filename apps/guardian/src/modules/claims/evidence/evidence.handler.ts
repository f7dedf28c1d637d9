import { Injectable } from '@nestjs/common';
import {
  evidenceListDecision,
  verifyEvidenceList,
  type ParsedStatement,
  type VerifiedStatement,
} from '@wardkeep/protocol/internal';
import { Database, type Reads, type Tx } from '../../../platform/database/index.js';
import { requireAllowed } from '../../../platform/problem/index.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { HandlesStatement, type AcceptContext, type StatementHandler } from '../../statements/statement-handler.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { claimProblem } from '../claim-problems.js';
import { URGENT_CLAIM_TRAITS } from '../claim-traits.js';
import { ClaimFactsService } from '../status/claim-facts.service.js';
import { admittingGuardians } from '../status/claim-snapshot.js';
import { ClaimStatusService } from '../status/claim-status.service.js';
import { EvidenceRepository } from './evidence.repository.js';

/** Accepts a claimant's list of documents. A claim may have two lists until a guardian admits it. */
@Injectable()
@HandlesStatement({ type: 'evidence', ...URGENT_CLAIM_TRAITS, bounds: [{ per: 'claim', max: 16 }] })
export class EvidenceHandler implements StatementHandler<'evidence'> {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly facts: ClaimFactsService,
    private readonly evidence: EvidenceRepository,
    private readonly statements: StatementRepository,
    private readonly pending: PendingRecordService,
  ) {}

  async verify(
    statement: ParsedStatement<'evidence'>,
    { origin, wire }: AcceptContext,
  ): Promise<VerifiedStatement<'evidence'>> {
    const { claimId, configId } = statement.body;
    const { session_key: sessionKey } = await this.claimStatus.getClaim(claimId);
    const membership = await this.federation.current();
    // Keys sealed to a past epoch are useless to newer guardians, so only peers may still deliver them.
    if (origin === 'client') membership.requireCurrent(configId);
    await this.require(this.db, statement, 0);
    return verifyEvidenceList(statement, wire.parcels ?? [], { membership, sessionKey });
  }

  async apply(tx: Tx, statement: VerifiedStatement<'evidence'>): Promise<void> {
    await this.require(tx, statement, 1);
    await this.evidence.insert(tx, statement.body.claimId, statement.body.items);
    // Schedule a fetch: no statement announces the files, and the claimant's upload may not reach this node.
    await this.pending.add(tx, { kind: 'claim', id: statement.body.claimId }, statement.id);
  }

  /** @param stored - 1 if this statement is already stored and so included in the count, otherwise 0. */
  private async require(reader: Reads, { body }: ParsedStatement<'evidence'>, stored: 0 | 1): Promise<void> {
    const { claimId, items } = body;
    const about = { claim_id: claimId, signer_key: body.signer.key };

    const verdict = evidenceListDecision(
      {
        isAdmitted: admittingGuardians(await this.facts.of(reader, claimId)).size > 0,
        lists: (await this.statements.countOf(reader, about, 'evidence', 0)) - stored,
        named: new Set((await this.evidence.list(reader, claimId)).map(({ digest }) => digest)),
      },
      items.map(({ digest }) => digest),
    );
    requireAllowed(verdict, claimProblem);
  }
}
