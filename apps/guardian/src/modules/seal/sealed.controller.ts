import { All, Controller, Get, HttpCode, Post } from '@nestjs/common';
import {
  type CardResponse,
  type HelloResponse,
  type SealStatus,
  type UnsealRequest,
  unsealRequest,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, RateLimit, ZodBody } from '../../platform/http/index.js';
import { problem } from '../../platform/problem/index.js';
import { SealedCardService } from './sealed-card.service.js';
import { UnsealService } from './unseal.service.js';

/** The only endpoints of a sealed node besides health checks and conditions: its identity, its seal status and unsealing. */
@Controller()
export class SealedController {
  constructor(
    private readonly card: SealedCardService,
    private readonly unsealing: UnsealService,
  ) {}

  @Get('peer/v1/hello')
  @Access({ listener: 'public', who: 'peer' })
  hello(): Promise<HelloResponse> {
    return this.card.hello();
  }

  @Get('admin/v1/card')
  @Access({ listener: 'admin', role: 'anyone' })
  showCard(): Promise<CardResponse> {
    return this.card.show();
  }

  @Get('admin/v1/seal')
  @Access({ listener: 'admin', role: 'anyone' })
  status(): Promise<SealStatus> {
    return this.unsealing.status();
  }

  /** Needs no login, which a sealed node cannot check. Knowing the secret is the authorization. */
  @Post('admin/v1/unseal')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('unseal')
  unseal(
    @Operator() operator: OperatorCaller | undefined,
    @ZodBody(unsealRequest) request: UnsealRequest,
  ): Promise<SealStatus> {
    return this.unsealing.take(request, operator);
  }

  @All('{*path}')
  @Access({ listener: 'every', who: 'anyone' })
  @RateLimit('peer')
  reject(): never {
    throw problem('SEALED', 'this node is sealed: an operator must unseal it first', { retryAfter: 60 });
  }
}
