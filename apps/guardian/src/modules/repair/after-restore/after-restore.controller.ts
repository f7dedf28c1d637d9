import { Controller } from '@nestjs/common';
import { ADMIN_API, type AfterRestoreResponse } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { MemoryService } from '../../records/memory.service.js';
import { LostRenewalService } from './lost-renewal.service.js';

/** The operator's decisions after several nodes were restored. */
@Controller()
export class AfterRestoreController {
  constructor(
    private readonly memory: MemoryService,
    private readonly renewals: LostRenewalService,
  ) {}

  @Route(ADMIN_API.afterRestore)
  async show(): Promise<AfterRestoreResponse> {
    return { ...(await this.memory.describe()), lostRenewals: await this.renewals.describe() };
  }

  @Route(ADMIN_API.restartAllWaits)
  async start(@Operator() operator: OperatorCaller): Promise<AfterRestoreResponse> {
    await this.memory.restartAllWaits(operator);
    return this.show();
  }

  @Route(ADMIN_API.dropRenewals)
  async drop(@Operator() operator: OperatorCaller): Promise<AfterRestoreResponse> {
    await this.renewals.drop(operator);
    return this.show();
  }
}
