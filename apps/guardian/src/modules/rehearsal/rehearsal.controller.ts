import { Body, Controller } from '@nestjs/common';
import {
  type EvaluateBody,
  PEER_API,
  PUBLIC_API,
  type rehearsalMailBody,
  type ticketBody,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../platform/http/index.js';
import { RehearsalMailService } from './rehearsal-mail.service.js';
import { RehearsalService } from './rehearsal.service.js';

@Controller()
export class RehearsalController {
  constructor(
    private readonly rehearsals: RehearsalService,
    private readonly mail: RehearsalMailService,
  ) {}

  @Route(PUBLIC_API.queryRehearsal)
  query(@Body() body: z.infer<typeof ticketBody>): ReturnType<RehearsalService['query']> {
    return this.rehearsals.query(body.request);
  }

  @Route(PUBLIC_API.ticketRehearsal)
  async ticket(@Body() body: z.infer<typeof ticketBody>): Promise<{ ticket: string }> {
    return { ticket: await this.rehearsals.ticket(body.request) };
  }

  @Route(PUBLIC_API.evaluateRehearsal)
  async evaluate(@Body() body: EvaluateBody): Promise<{ evaluation: string }> {
    return { evaluation: await this.rehearsals.evaluate(body) };
  }

  @Route(PEER_API.rehearsalMail)
  async mailStatus(@Body() body: z.infer<typeof rehearsalMailBody>): Promise<{ isSent: boolean }> {
    return { isSent: await this.mail.isSent(body.digest) };
  }
}
