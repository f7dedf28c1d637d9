import { Controller, HttpCode, Post } from '@nestjs/common';
import { changeNotificationsBody, type ChangeNotificationsStatus } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, ZodBody } from '../../../platform/http/index.js';
import { MailTurnService } from './mail-turn.service.js';

/** Reports to peers whether this guardian is sending the mail about a change of guardians. */
@Controller('peer/v1')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class GuardianChangeController {
  constructor(private readonly turn: MailTurnService) {}

  @Post('notices')
  @HttpCode(200)
  async status(
    @ZodBody(changeNotificationsBody) { epoch }: z.infer<typeof changeNotificationsBody>,
  ): Promise<{ status: ChangeNotificationsStatus }> {
    return { status: await this.turn.statusOf(epoch) };
  }
}
