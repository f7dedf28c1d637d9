import { randomUUID } from 'node:crypto';
import { Controller, Get, Res } from '@nestjs/common';
import type { Response } from 'express';
import { Access } from '../http/access.js';
import { PROCESS_HEADER } from './process-header.js';
import { ReadinessService } from './readiness.service.js';

/** Liveness and readiness endpoints for load balancers and supervisors. */
@Controller('health')
@Access({ listener: 'every', who: 'anyone' })
export class HealthController {
  readonly #processId = randomUUID();

  constructor(private readonly readiness: ReadinessService) {}

  @Get('live')
  live(@Res({ passthrough: true }) response: Response): { status: string } {
    response.setHeader(PROCESS_HEADER, this.#processId);
    return { status: 'live' };
  }

  @Get('ready')
  async ready(
    @Res({ passthrough: true }) response: Response,
  ): Promise<{ status: string; checks: Record<string, boolean> }> {
    const checks = await this.readiness.collect();
    const isReady = Object.values(checks).every(Boolean);
    if (!isReady) response.status(503);
    return { status: isReady ? 'ready' : 'unready', checks };
  }
}
