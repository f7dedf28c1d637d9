import { Controller, Get, HttpCode, Post, Put } from '@nestjs/common';
import { type NtfyRequest, ntfyRequest, type NtfyResponse } from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, RateLimit, ZodBody } from '../../../platform/http/index.js';
import { NtfyService } from './ntfy.service.js';

/** The ntfy topic on which operators get tasks and alerts. */
@Controller('admin/v1/ntfy')
@Access({ listener: 'admin', role: 'admin' })
export class NtfyController {
  constructor(private readonly ntfy: NtfyService) {}

  @Get()
  show(): Promise<NtfyResponse> {
    return this.ntfy.describe();
  }

  @Put()
  set(@Operator() operator: OperatorCaller, @ZodBody(ntfyRequest) request: NtfyRequest): Promise<NtfyResponse> {
    return this.ntfy.set(operator, request);
  }

  @Post('test')
  @HttpCode(204)
  @RateLimit('login')
  test(@Operator() operator: OperatorCaller): Promise<void> {
    return this.ntfy.test(operator);
  }
}
