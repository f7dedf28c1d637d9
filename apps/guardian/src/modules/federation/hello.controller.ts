import { Controller, Get } from '@nestjs/common';
import type { HelloResponse } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Access } from '../../platform/http/index.js';
import { helloResponseOf } from '../membership/card-responses.js';
import { FederationService } from '../membership/federation.service.js';
import { OwnCardService } from '../membership/own-card.service.js';

/** Identifies this node. Unauthenticated, so that nodes can find each other before they are peers. */
@Controller('peer/v1')
export class HelloController {
  constructor(
    private readonly own: OwnCardService,
    private readonly federation: FederationService,
    private readonly clock: Clock,
  ) {}

  @Get('hello')
  @Access({ listener: 'public', who: 'peer' })
  async hello(): Promise<HelloResponse> {
    // Read first: during an epoch transition, the old card beside the new config would look like outdated keys.
    const membership = await this.federation.find();
    return helloResponseOf(await this.own.bundle(), membership, this.clock.now());
  }
}
