import { Body, Controller } from '@nestjs/common';
import { type changeNotificationsBody, type ChangeNotificationsStatus, PEER_API } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../../platform/http/index.js';
import { GuardianChangeService } from '../queue/guardian-change.service.js';
import { MailTurnService } from './mail-turn.service.js';

/** Reports to peers whether this guardian is sending the mail about a change of guardians. */
@Controller()
export class GuardianChangeController {
  constructor(
    private readonly turn: MailTurnService,
    private readonly changes: GuardianChangeService,
  ) {}

  @Route(PEER_API.changeMail)
  async status(
    @Body() { epoch }: z.infer<typeof changeNotificationsBody>,
  ): Promise<{ status: ChangeNotificationsStatus }> {
    // Records a restore first, or the status could be that of an earlier change in the same epoch.
    await this.changes.findRecent();
    return { status: await this.turn.statusOf(epoch) };
  }
}
