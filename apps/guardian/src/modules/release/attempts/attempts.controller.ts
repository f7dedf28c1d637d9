import { Body, Controller } from '@nestjs/common';
import { type EvaluateBody, PUBLIC_API, type ticketBody } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../../platform/http/index.js';
import { EvaluationService } from './evaluation.service.js';
import { TicketService } from './ticket.service.js';

/** The two steps of a guess: collect tickets, then request evaluations. */
@Controller()
export class AttemptsController {
  constructor(
    private readonly tickets: TicketService,
    private readonly evaluations: EvaluationService,
  ) {}

  @Route(PUBLIC_API.ticket)
  async ticket(@Body() body: z.infer<typeof ticketBody>): Promise<{ ticket: string }> {
    return { ticket: await this.tickets.issue(body.request) };
  }

  @Route(PUBLIC_API.evaluate)
  async evaluate(@Body() body: EvaluateBody): Promise<{ evaluation: string }> {
    return { evaluation: await this.evaluations.evaluate(body) };
  }
}
