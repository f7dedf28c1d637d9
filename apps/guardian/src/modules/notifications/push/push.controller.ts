import { Controller, Get } from '@nestjs/common';
import type { PushKeyResponse } from '@wardkeep/protocol/internal';
import { Access } from '../../../platform/http/index.js';
import { VapidService } from './vapid.service.js';

/** Serves the VAPID public key that a browser needs to subscribe. */
@Controller('v1/push-key')
@Access({ listener: 'public', who: 'anyone' })
export class PushController {
  constructor(private readonly vapid: VapidService) {}

  @Get()
  async show(): Promise<PushKeyResponse> {
    return { key: await this.vapid.publicKey() };
  }
}
