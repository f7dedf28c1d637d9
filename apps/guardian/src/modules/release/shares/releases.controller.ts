import { Controller, HttpCode, Post } from '@nestjs/common';
import { PUBLIC_ROUTES, releaseBody, type ReleaseResponse } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, ZodBody } from '../../../platform/http/index.js';
import { ReleaseService } from './release.service.js';

@Controller()
export class ReleasesController {
  constructor(private readonly releases: ReleaseService) {}

  @Access({ listener: 'public', who: 'claimant', by: 'statement' })
  @HttpCode(200)
  @Post(PUBLIC_ROUTES.release.path)
  release(@ZodBody(releaseBody) { request, withPayload, kem }: z.infer<typeof releaseBody>): Promise<ReleaseResponse> {
    return this.releases.release(request, withPayload, kem);
  }
}
