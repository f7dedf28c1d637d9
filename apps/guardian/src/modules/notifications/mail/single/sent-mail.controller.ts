import { Body, Controller } from '@nestjs/common';
import { PEER_API, type SentMailQuery, type SentMailResponse } from '@wardkeep/protocol/internal';
import { Route } from '../../../../platform/http/index.js';
import { SingleMailService } from './single-mail.service.js';

/** Reports to peers whether a mail was sent, so that its reader gets one copy. */
@Controller()
export class SentMailController {
  constructor(private readonly single: SingleMailService) {}

  @Route(PEER_API.sentMail)
  status(@Body() query: SentMailQuery): Promise<SentMailResponse> {
    return this.single.report(query);
  }
}
