import { Body, Controller } from '@nestjs/common';
import { type claimQueryBody, type ClaimQueryResponse, omitKnownParts, PUBLIC_API } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Route } from '../../platform/http/index.js';
import { ClaimQueryService } from './claim-query.service.js';

@Controller()
export class ClaimQueryController {
  constructor(private readonly queries: ClaimQueryService) {}

  @Route(PUBLIC_API.queryClaim)
  async query(@Body() body: z.infer<typeof claimQueryBody>): Promise<ClaimQueryResponse> {
    return omitKnownParts(await this.queries.query(body.query, body.kem, body.page), body.known);
  }
}
