import { Body, Controller } from '@nestjs/common';
import {
  ADMIN_API,
  type MailRequest,
  type MailResponse,
  type MailTestRequest,
  type MailTestResponse,
} from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { MailService } from './mail.service.js';

/** The node's mail server and the status of its queues. */
@Controller()
export class MailController {
  constructor(private readonly mail: MailService) {}

  @Route(ADMIN_API.mail)
  show(): Promise<MailResponse> {
    return this.mail.describe();
  }

  @Route(ADMIN_API.setMail)
  set(@Operator() operator: OperatorCaller, @Body() request: MailRequest): Promise<MailResponse> {
    return this.mail.set(operator, request);
  }

  @Route(ADMIN_API.checkMail)
  check(): Promise<void> {
    return this.mail.check();
  }

  @Route(ADMIN_API.testMail)
  async test(@Operator() operator: OperatorCaller, @Body() { to }: MailTestRequest): Promise<MailTestResponse> {
    return { sentAt: await this.mail.test(operator, to) };
  }
}
