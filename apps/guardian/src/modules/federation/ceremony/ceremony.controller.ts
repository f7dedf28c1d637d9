import { Body, Controller } from '@nestjs/common';
import {
  CEREMONY_API,
  type ceremonySignaturesBody,
  type preflightBody,
  type PreflightResponse,
  type proposalBody,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../../platform/http/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { verifyProposedConfigCached } from '../../membership/memoized-verifiers.js';
import { CeremonyService } from './ceremony.service.js';
import { PreflightService } from './preflight.service.js';

/**
 * Node-to-node endpoints of the founding ceremony. They are unauthenticated, because there are no peers yet. Only the
 * signatures on the content count, and a node stores only a few configs, all of which name it.
 */
@Controller()
export class CeremonyController {
  constructor(
    private readonly ceremony: CeremonyService,
    private readonly preflights: PreflightService,
  ) {}

  @Route(CEREMONY_API.proposal)
  async propose(@Body() body: z.infer<typeof proposalBody>): Promise<{ config: string }> {
    const config = await this.ceremony.receive(body.config, body.announcements, body.home ?? null);
    return { config: config.statement.text };
  }

  @Route(CEREMONY_API.signatures)
  async exchange(@Body() body: z.infer<typeof ceremonySignaturesBody>): Promise<{ config: string }> {
    const other = await fromInput(() => verifyProposedConfigCached(body.config));
    const config = await this.ceremony.merge(other);
    return { config: config.statement.text };
  }

  @Route(CEREMONY_API.preflight)
  async preflight(@Body() { configId }: z.infer<typeof preflightBody>): Promise<PreflightResponse> {
    const { config } = await this.ceremony.get(configId);
    return this.preflights.report(config);
  }
}
