import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import {
  type KeyChangeChoice,
  keyChangeChoice,
  type KeySourceResponse,
  type KeySourceRequest,
  keySourceRequest,
  type KeySourceView,
  type KeyVerification,
  keyVerification,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, RateLimit, ZodBody } from '../../platform/http/index.js';
import { SealService } from './seal.service.js';

/** Admin endpoints for the key source, which protects the root key at rest. */
@Controller('admin/v1/key-source')
@Access({ listener: 'admin', role: 'admin' })
export class KeySourceController {
  constructor(private readonly service: SealService) {}

  @Get()
  show(): Promise<KeySourceView> {
    return this.service.describe();
  }

  @Post()
  @HttpCode(200)
  @RateLimit('unseal')
  change(
    @Operator() operator: OperatorCaller,
    @ZodBody(keySourceRequest) request: KeySourceRequest,
  ): Promise<KeySourceResponse> {
    return this.service.change(operator, request);
  }

  @Post('verify')
  @HttpCode(200)
  @RateLimit('unseal')
  verify(
    @Operator() operator: OperatorCaller,
    @ZodBody(keyVerification) request: KeyVerification,
  ): Promise<KeySourceView> {
    return this.service.verify(operator, request);
  }

  @Post('cancel')
  @HttpCode(200)
  cancel(
    @Operator() operator: OperatorCaller,
    @ZodBody(keyChangeChoice) request: KeyChangeChoice,
  ): Promise<KeySourceView> {
    return this.service.cancel(operator, request);
  }
}
