import { Controller, HttpCode, Post } from '@nestjs/common';
import { holdingsBody } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, ZodBody } from '../../../platform/http/index.js';
import { type Held, HoldingsService } from './holdings.service.js';

/** Tells a guardian that is about to erase a version what this node holds. */
@Controller('peer/v1/holdings')
@Access({ listener: 'public', who: 'peer', by: 'header' })
export class HoldingsController {
  constructor(private readonly holdings: HoldingsService) {}

  @Post()
  @HttpCode(200)
  list(@ZodBody(holdingsBody) { manifestIds }: z.infer<typeof holdingsBody>): Promise<Held> {
    return this.holdings.listOwn(manifestIds);
  }
}
