import { Body, Controller } from '@nestjs/common';
import { type claimMailBody, type ClaimMailResponse, PEER_API } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../../../platform/http/index.js';
import { ClaimantTurnService } from './claimant-turn.service.js';

/** Reports to peers which steps of a claim were mailed, so that the claimant gets one copy of each. */
@Controller()
export class ClaimMailController {
  constructor(private readonly turns: ClaimantTurnService) {}

  @Route(PEER_API.claimMail)
  status(@Body() { claimId }: z.infer<typeof claimMailBody>): Promise<ClaimMailResponse> {
    return this.turns.report(claimId);
  }
}
