import { Controller } from '@nestjs/common';
import { NODE_API, type PushKeyResponse } from '@wardkeep/protocol/internal';
import { Route } from '../../../platform/http/index.js';
import { VapidService } from './vapid.service.js';

/** Serves the VAPID public key that a browser needs to subscribe. */
@Controller()
export class PushController {
  constructor(private readonly vapid: VapidService) {}

  @Route(NODE_API.pushKey)
  async show(): Promise<PushKeyResponse> {
    return { key: await this.vapid.publicKey() };
  }
}
