import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  evaluateBody,
  PUBLIC_ROUTES,
  rehearsalMailBody,
  ticketBody,
  type EvaluateBody,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, BodyLimit, ZodBody } from '../../platform/http/index.js';
import { RehearsalMailService } from './rehearsal-mail.service.js';
import { RehearsalService } from './rehearsal.service.js';

@Controller()
export class RehearsalController {
  constructor(
    private readonly rehearsals: RehearsalService,
    private readonly mail: RehearsalMailService,
  ) {}

  @Access({ listener: 'public', who: 'owner', by: 'statement' })
  @HttpCode(200)
  @Post(PUBLIC_ROUTES.queryRehearsal.path)
  query(@ZodBody(ticketBody) body: z.infer<typeof ticketBody>): ReturnType<RehearsalService['query']> {
    return this.rehearsals.query(body.request);
  }

  @Access({ listener: 'public', who: 'owner', by: 'statement' })
  @HttpCode(200)
  @Post(PUBLIC_ROUTES.ticketRehearsal.path)
  async ticket(@ZodBody(ticketBody) body: z.infer<typeof ticketBody>): Promise<{ ticket: string }> {
    return { ticket: await this.rehearsals.ticket(body.request) };
  }

  @Access({ listener: 'public', who: 'owner', by: 'statement' })
  @BodyLimit(512 * 1024)
  @HttpCode(200)
  @Post(PUBLIC_ROUTES.evaluateRehearsal.path)
  async evaluate(@ZodBody(evaluateBody) body: EvaluateBody): Promise<{ evaluation: string }> {
    return { evaluation: await this.rehearsals.evaluate(body) };
  }

  @Access({ listener: 'public', who: 'peer', by: 'header' })
  @HttpCode(200)
  @Post('peer/v1/rehearsal-mail')
  async mailStatus(@ZodBody(rehearsalMailBody) body: z.infer<typeof rehearsalMailBody>): Promise<{ isSent: boolean }> {
    return { isSent: await this.mail.isSent(body.digest) };
  }
}
