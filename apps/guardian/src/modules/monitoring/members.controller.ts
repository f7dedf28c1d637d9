import { Body, Controller } from '@nestjs/common';
import {
  ADMIN_API,
  type AllowancesResponse,
  type MembersResponse,
  type RaiseAllowanceRequest,
} from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { AllowanceService } from './allowance.service.js';
import { UsageService } from './usage.service.js';

@Controller()
export class MembersController {
  constructor(
    private readonly usage: UsageService,
    private readonly allowances: AllowanceService,
  ) {}

  @Route(ADMIN_API.members)
  count(): Promise<MembersResponse> {
    return this.usage.count();
  }

  @Route(ADMIN_API.allowances)
  async listFull(): Promise<AllowancesResponse> {
    return { full: await this.allowances.listFull() };
  }

  @Route(ADMIN_API.raiseAllowance)
  async raise(
    @Operator() operator: OperatorCaller,
    @Body() request: RaiseAllowanceRequest,
  ): Promise<AllowancesResponse> {
    await this.allowances.raise(operator, request);
    return this.listFull();
  }
}
