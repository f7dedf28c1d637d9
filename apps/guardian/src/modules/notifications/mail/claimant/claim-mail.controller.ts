import { Controller, HttpCode, Post } from '@nestjs/common';
import { claimMailBody, type ClaimMailResponse } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, ZodBody } from '../../../../platform/http/index.js';
import { ClaimantTurnService } from './claimant-turn.service.js';

/** Reports to peers which steps of a claim were mailed, so that the claimant gets one copy of each. */
@Controller('peer/v1')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class ClaimMailController {
  constructor(private readonly turns: ClaimantTurnService) {}

  @Post('claim-mail')
  @HttpCode(200)
  status(@ZodBody(claimMailBody) { claimId }: z.infer<typeof claimMailBody>): Promise<ClaimMailResponse> {
    return this.turns.report(claimId);
  }
}
