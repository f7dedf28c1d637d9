import { Inject, Injectable } from '@nestjs/common';
import type { Rng } from '@wardkeep/crypto/internal';
import type { DeathNoticeRequest, DeathNoticeResponse } from '@wardkeep/operator';
import { identityInputOf, sealDeathNotice, withOtherSpellings } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { fromInput, ProblemError } from '../../../platform/problem/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { KemKeyService } from '../../peers/kem-key.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementService } from '../../statements/statement.service.js';

/** Publishes a reported death to all guardians, once for each spelling of the name. */
@Injectable()
export class DeathNoticeService {
  constructor(
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    private readonly readiness: ReadinessGuardService,
    private readonly federation: FederationService,
    private readonly statements: StatementService,
    private readonly audit: AuditRepository,
    private readonly kemKeys: KemKeyService,
  ) {}

  /**
   * @param request - The deceased's identity and the reporter's contact details.
   * @returns The same response whether or not the person has a backup.
   * @throws ProblemError DEATH_KNOWN, NOT_ACTING, or an identity validation error
   */
  async publish(request: DeathNoticeRequest, operator: OperatorCaller): Promise<DeathNoticeResponse> {
    // The typed spelling comes last, so that an interrupted report can be repeated.
    for (const identity of withOtherSpellings(identityInputOf(request.identity), [], this.clock.now())) {
      await this.publishOne({ ...request, identity }, operator).catch((error: unknown) => {
        if (!(error instanceof ProblemError) || error.code !== 'DEATH_KNOWN') throw error;
      });
    }
    return this.publishOne(request, operator);
  }

  private async publishOne(
    { identity, contact }: DeathNoticeRequest,
    operator: OperatorCaller,
  ): Promise<DeathNoticeResponse> {
    await this.readiness.ensure();
    const membership = await this.federation.current();
    const { index: guardian } = this.federation.self(membership);
    const heard = { config: await this.kemKeys.configForSealing(membership), guardian, identity, contact };
    const { fields, parcels } = await fromInput(() => sealDeathNotice({ ...heard, now: this.clock.now() }, this.rng));
    const notice = await this.federation.sign('death-notice', fields);
    await this.statements.publish(notice, [...parcels], (tx) =>
      this.audit.record(tx, operator, 'death-notice.tell', notice.id),
    );
    return { noticeId: notice.id };
  }
}
