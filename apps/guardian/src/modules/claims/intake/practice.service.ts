import { Inject, Injectable } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import type { PracticeRequest, PracticeResponse } from '@wardkeep/operator';
import { buildClaim, verificationWords } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { KemKeyService } from '../../peers/kem-key.service.js';
import { StatementService } from '../../statements/statement.service.js';

/**
 * Opens practice claims. All guardians see and vote on one like a real claim, but it is signed as practice: its session
 * keys are discarded, and no node gives it a ticket, an evaluation or a part.
 */
@Injectable()
export class PracticeService {
  constructor(
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    private readonly federation: FederationService,
    private readonly statements: StatementService,
    private readonly audit: AuditRepository,
    private readonly kemKeys: KemKeyService,
  ) {}

  /**
   * @param identity - A fictitious identity, visible to all guardians.
   * @returns The claim's id and its six verification words.
   * @throws ProblemError NOT_SEALED, or an identity validation error
   */
  async open(identity: PracticeRequest['identity'], operator: OperatorCaller): Promise<PracticeResponse> {
    const membership = await this.federation.current();
    const { name: contact } = this.federation.self(membership);
    const now = this.clock.now();
    const input = { config: await this.kemKeys.configForSealing(membership), identity, contact, now, practice: true };
    const { claim, parcels, lookupId } = await fromInput(() => buildClaim(input, this.rng));
    lookupId.fill(0);
    await this.statements.publish(claim, [...parcels], (tx) =>
      this.audit.record(tx, operator, 'practice.open', claim.id),
    );
    return { claimId: claim.id, words: verificationWords(claim.id) };
  }
}
