import { Body, Controller } from '@nestjs/common';
import { PUBLIC_API, type releaseBody, type ReleaseResponse } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../../platform/http/index.js';
import { ReleaseService } from './release.service.js';

@Controller()
export class ReleasesController {
  constructor(private readonly releases: ReleaseService) {}

  @Route(PUBLIC_API.release)
  release(@Body() { request, withPayload, kem }: z.infer<typeof releaseBody>): Promise<ReleaseResponse> {
    return this.releases.release(request, withPayload, kem);
  }
}
