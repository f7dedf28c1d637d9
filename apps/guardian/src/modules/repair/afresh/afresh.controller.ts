import { Controller } from '@nestjs/common';
import { ADMIN_API, type AfreshResponse } from '@wardkeep/protocol/internal';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { MemoryService } from '../../records/memory.service.js';
import { LostRenewalService } from './lost-renewal.service.js';

/** The operator's decisions after several nodes were restored. */
@Controller()
export class AfreshController {
  constructor(
    private readonly memory: MemoryService,
    private readonly renewals: LostRenewalService,
  ) {}

  @Route(ADMIN_API.afresh)
  async show(): Promise<AfreshResponse> {
    return { ...(await this.memory.describe()), lostRenewals: await this.renewals.describe() };
  }

  @Route(ADMIN_API.startAfresh)
  async start(@Operator() operator: OperatorCaller): Promise<AfreshResponse> {
    await this.memory.startAfresh(operator);
    return this.show();
  }

  @Route(ADMIN_API.dropRenewals)
  async drop(@Operator() operator: OperatorCaller): Promise<AfreshResponse> {
    await this.renewals.drop(operator);
    return this.show();
  }
}
