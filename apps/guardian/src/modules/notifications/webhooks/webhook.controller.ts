import { Controller, Get, HttpCode, Post, Put } from '@nestjs/common';
import {
  type WebhookResponse,
  type WebhookRequest,
  webhookRequest,
  type WebhookSetResponse,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, ZodBody } from '../../../platform/http/index.js';
import { WebhookService } from './webhook.service.js';

/** Lets operators configure the webhook. */
@Controller('admin/v1/webhook')
@Access({ listener: 'admin', role: 'admin' })
export class WebhookController {
  constructor(private readonly webhook: WebhookService) {}

  @Get()
  show(): Promise<WebhookResponse> {
    return this.webhook.describe();
  }

  @Put()
  set(
    @Operator() operator: OperatorCaller,
    @ZodBody(webhookRequest) request: WebhookRequest,
  ): Promise<WebhookSetResponse> {
    return this.webhook.set(operator, request);
  }

  @Post('resume')
  @HttpCode(200)
  resume(@Operator() operator: OperatorCaller): Promise<WebhookResponse> {
    return this.webhook.resume(operator);
  }
}
