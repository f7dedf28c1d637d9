import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type NtfyRequest, type NtfyResponse } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { NtfyService } from './ntfy.service.js';

/** The ntfy topic on which operators get tasks and alerts. */
@Controller()
export class NtfyController {
  constructor(private readonly ntfy: NtfyService) {}

  @Route(ADMIN_API.ntfy)
  show(): Promise<NtfyResponse> {
    return this.ntfy.describe();
  }

  @Route(ADMIN_API.setNtfy)
  set(@Operator() operator: OperatorCaller, @Body() request: NtfyRequest): Promise<NtfyResponse> {
    return this.ntfy.set(operator, request);
  }

  @Route(ADMIN_API.testNtfy)
  test(@Operator() operator: OperatorCaller): Promise<void> {
    return this.ntfy.test(operator);
  }
}
