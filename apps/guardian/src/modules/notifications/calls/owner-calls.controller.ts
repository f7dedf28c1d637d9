import { Controller, Param } from '@nestjs/common';
import { ADMIN_API, type OwnerCallsResponse } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { OwnerCallsService } from './owner-calls.service.js';

@Controller()
export class OwnerCallsController {
  constructor(private readonly calls: OwnerCallsService) {}

  @Route(ADMIN_API.ownerCalls)
  async list(): Promise<OwnerCallsResponse> {
    return { calls: await this.calls.list() };
  }

  @Route(ADMIN_API.finishOwnerCall)
  async finish(@Param('id') id: string, @Operator() operator: OperatorCaller): Promise<OwnerCallsResponse> {
    await this.calls.finish(id, operator);
    return this.list();
  }
}
