import { Controller, HttpCode, Post } from '@nestjs/common';
import { changeNoticesBody, type ChangeNoticesStatus } from '@wardkeep/protocol';
import type { z } from 'zod';
import { Access, ZodBody } from '../../platform/http/index.js';
import { ChangeTurn } from './change-turn.js';

/** Tells peers whether this guardian mails about a change of guardians. */
@Controller('peer/v1')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class ChangeNoticesController {
  constructor(private readonly turn: ChangeTurn) {}

  @Post('notices')
  @HttpCode(200)
  async status(
    @ZodBody(changeNoticesBody) { epoch }: z.infer<typeof changeNoticesBody>,
  ): Promise<{ status: ChangeNoticesStatus }> {
    return { status: await this.turn.statusOf(epoch) };
  }
}
