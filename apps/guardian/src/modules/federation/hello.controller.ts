import { Controller, Get } from '@nestjs/common';
import type { HelloAnswer } from '@wardkeep/protocol';
import { Clock } from '../../platform/clock/clock.js';
import { Access } from '../../platform/http/index.js';
import { greetingOf } from '../federation-core/card-answers.js';
import { FederationService } from '../federation-core/federation.service.js';
import { OwnCardService } from '../federation-core/own-card.service.js';

/** Who answers here. Not signed and not secret, so that a node can be found before it is a peer. */
@Controller('peer/v1')
export class HelloController {
  constructor(
    private readonly own: OwnCardService,
    private readonly federation: FederationService,
    private readonly clock: Clock,
  ) {}

  @Get('hello')
  @Access({ listener: 'public', who: 'peer' })
  async hello(): Promise<HelloAnswer> {
    // Read first: during an epoch transition, the old card beside the new config would look like outdated keys.
    const membership = await this.federation.find();
    return greetingOf(await this.own.bundle(), membership, this.clock.now());
  }
}
