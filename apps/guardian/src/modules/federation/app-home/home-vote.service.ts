import { Injectable } from '@nestjs/common';
import type { HomeRequest, HomeView } from '@wardkeep/operator';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { AppHomeService } from './app-home.service.js';

/** Signs a home as this guardian. */
@Injectable()
export class HomeVoteService {
  constructor(
    private readonly federation: FederationService,
    private readonly homes: AppHomeService,
    private readonly statements: StatementService,
    private readonly audit: AuditRepository,
  ) {}

  async sign(operator: OperatorCaller, { url, holder }: HomeRequest): Promise<HomeView> {
    const { id: configId } = (await this.federation.current()).current;
    const before = await this.homes.find();
    if (before?.url !== url || before.holder !== holder) {
      const number = (before?.number ?? 0) + 1;
      const statement = await this.federation.sign('app-home', { configId, number, url, holder });
      await this.statements.publish(statement, undefined, (tx) =>
        this.audit.record(tx, operator, 'federation.home', url),
      );
    }
    const home = await this.homes.find();
    return { inForce: home && { url: home.url, holder: home.holder } };
  }
}
