import { Body, Controller } from '@nestjs/common';
import { type holdingsBody, PEER_API } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Route } from '../../../platform/http/index.js';
import { type Held, HoldingsService } from './holdings.service.js';

/** Tells a guardian that is about to erase a version what this node holds. */
@Controller()
export class HoldingsController {
  constructor(private readonly holdings: HoldingsService) {}

  @Route(PEER_API.holdings)
  list(@Body() { manifestIds }: z.infer<typeof holdingsBody>): Promise<Held> {
    return this.holdings.listOwn(manifestIds);
  }
}
