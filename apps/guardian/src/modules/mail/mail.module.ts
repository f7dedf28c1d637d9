import { Controller, Get, HttpCode, Module, Post, Put } from '@nestjs/common';
import {
  type MailAnswer,
  type MailRequest,
  mailRequest,
  type MailTestAnswer,
  type MailTestRequest,
  mailTestRequest,
} from '@wardkeep/protocol';
import { Access, Operator, type OperatorCaller, RateLimit, ZodBody } from '../../platform/http/index.js';
import { OperatorsModule } from '../operators/operators.module.js';
import { RecoveryModule } from '../recovery/recovery.module.js';
import { MailFailureRepository } from './mail-failure.repository.js';
import { MailNotices } from './mail-notices.js';
import { MailQueues } from './mail-queues.js';
import { MailSettingsRepository } from './mail-settings.repository.js';
import { MailService } from './mail.service.js';
import { Mailer } from './mailer.js';

/** The node's mail server and the status of its queues. */
@Controller('admin/v1/mail')
@Access({ listener: 'admin', role: 'admin' })
class MailController {
  constructor(private readonly mail: MailService) {}

  @Get()
  show(): Promise<MailAnswer> {
    return this.mail.describe();
  }

  @Put()
  set(@Operator() operator: OperatorCaller, @ZodBody(mailRequest) request: MailRequest): Promise<MailAnswer> {
    return this.mail.set(operator, request);
  }

  @Post('test')
  @HttpCode(200)
  @RateLimit('login')
  async test(
    @Operator() operator: OperatorCaller,
    @ZodBody(mailTestRequest) { to }: MailTestRequest,
  ): Promise<MailTestAnswer> {
    return { sentAt: await this.mail.test(operator, to) };
  }
}

/** Outgoing mail, and the messages to operators. */
@Module({
  imports: [OperatorsModule, RecoveryModule],
  controllers: [MailController],
  providers: [Mailer, MailFailureRepository, MailNotices, MailQueues, MailService, MailSettingsRepository],
  exports: [MailNotices, MailQueues],
})
export class MailModule {}
