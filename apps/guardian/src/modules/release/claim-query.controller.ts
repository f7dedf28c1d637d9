import { Controller, HttpCode, Post } from '@nestjs/common';
import { PUBLIC_ROUTES, claimQueryBody, type ClaimQueryResponse } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Access, ZodBody } from '../../platform/http/index.js';
import { ClaimQueryService } from './claim-query.service.js';

@Controller()
export class ClaimQueryController {
  constructor(private readonly queries: ClaimQueryService) {}

  @Access({ listener: 'public', who: 'claimant', by: 'statement' })
  @HttpCode(200)
  @Post(PUBLIC_ROUTES.queryClaim.path)
  query(@ZodBody(claimQueryBody) body: z.infer<typeof claimQueryBody>): Promise<ClaimQueryResponse> {
    return this.queries.query(body.query, body.kem);
  }
}
