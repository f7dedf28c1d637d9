import { Body, Controller } from '@nestjs/common';
import { PEER_API, type peerYearlyOffBody, YEARLY_MAIL_API, type yearlyOffBody } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../../../platform/http/index.js';
import { YearlyOffService } from './yearly-off.service.js';

@Controller()
export class YearlyOffController {
  constructor(private readonly off: YearlyOffService) {}

  @Route(YEARLY_MAIL_API.turnOffYearlyMail)
  async turnOff(@Body() { token }: z.infer<typeof yearlyOffBody>): Promise<{ isOff: boolean }> {
    await this.off.turnOff(token);
    return { isOff: true };
  }

  @Route(PEER_API.shareYearlyOff)
  async follow(@Body() { policyId }: z.infer<typeof peerYearlyOffBody>): Promise<{ isOff: boolean }> {
    return { isOff: await this.off.follow(policyId) };
  }
}
