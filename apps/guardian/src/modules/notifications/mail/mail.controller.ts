import { Controller, Get, HttpCode, Post, Put } from '@nestjs/common';
import {
  type MailResponse,
  type MailRequest,
  mailRequest,
  type MailTestResponse,
  type MailTestRequest,
  mailTestRequest,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, RateLimit, ZodBody } from '../../../platform/http/index.js';
import { MailService } from './mail.service.js';

/** The node's mail server and the status of its queues. */
@Controller('admin/v1/mail')
@Access({ listener: 'admin', role: 'admin' })
export class MailController {
  constructor(private readonly mail: MailService) {}

  @Get()
  show(): Promise<MailResponse> {
    return this.mail.describe();
  }

  @Put()
  set(@Operator() operator: OperatorCaller, @ZodBody(mailRequest) request: MailRequest): Promise<MailResponse> {
    return this.mail.set(operator, request);
  }

  @Post('check')
  @HttpCode(204)
  @RateLimit('login')
  check(): Promise<void> {
    return this.mail.check();
  }

  @Post('test')
  @HttpCode(200)
  @RateLimit('login')
  async test(
    @Operator() operator: OperatorCaller,
    @ZodBody(mailTestRequest) { to }: MailTestRequest,
  ): Promise<MailTestResponse> {
    return { sentAt: await this.mail.test(operator, to) };
  }
}
