import { randomUUID } from 'node:crypto';
import { Controller, Res } from '@nestjs/common';
import type { Response } from 'express';
import { NODE_API, type ResponseOf } from '@wardkeep/protocol/internal';
import { PROCESS_HEADER } from './process-header.js';
import { ReadinessService } from './readiness.service.js';
import { Route } from '../http/index.js';

/** Liveness and readiness endpoints for load balancers and supervisors. */
@Controller()
export class HealthController {
  readonly #processId = randomUUID();

  constructor(private readonly readiness: ReadinessService) {}

  @Route(NODE_API.live)
  live(@Res({ passthrough: true }) response: Response): ResponseOf<typeof NODE_API.live> {
    response.setHeader(PROCESS_HEADER, this.#processId);
    return { status: 'live' };
  }

  @Route(NODE_API.ready)
  async ready(@Res({ passthrough: true }) response: Response): Promise<ResponseOf<typeof NODE_API.ready>> {
    const checks = await this.readiness.collect();
    const isReady = Object.values(checks).every(Boolean);
    if (!isReady) response.status(503);
    return { status: isReady ? 'ready' : 'unready', checks };
  }
}
