import { Body, Controller } from '@nestjs/common';
import { type ClaimQueryBody, type ClaimQueryResponse, omitKnownParts, PUBLIC_API } from '@wardkeep/protocol/internal';
import { Route } from '../../platform/http/index.js';
import { ClaimQueryService } from './claim-query.service.js';

@Controller()
export class ClaimQueryController {
  constructor(private readonly queries: ClaimQueryService) {}

  @Route(PUBLIC_API.queryClaim)
  async query(@Body() body: ClaimQueryBody): Promise<ClaimQueryResponse> {
    return omitKnownParts(await this.queries.query(body.query, body), body.known);
  }
}
