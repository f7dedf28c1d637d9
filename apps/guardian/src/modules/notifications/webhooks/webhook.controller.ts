import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type WebhookRequest, type WebhookResponse, type WebhookSetResponse } from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { WebhookService } from './webhook.service.js';

/** Lets operators configure the webhook. */
@Controller()
export class WebhookController {
  constructor(private readonly webhook: WebhookService) {}

  @Route(ADMIN_API.webhook)
  show(): Promise<WebhookResponse> {
    return this.webhook.describe();
  }

  @Route(ADMIN_API.setWebhook)
  set(@Operator() operator: OperatorCaller, @Body() request: WebhookRequest): Promise<WebhookSetResponse> {
    return this.webhook.set(operator, request);
  }

  @Route(ADMIN_API.resumeWebhook)
  resume(@Operator() operator: OperatorCaller): Promise<WebhookResponse> {
    return this.webhook.resume(operator);
  }
}
