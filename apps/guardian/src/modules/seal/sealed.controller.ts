import { All, Controller, Get, HttpCode, Post, Req } from '@nestjs/common';
import {
  type CardResponse,
  type HelloResponse,
  type SealStatus,
  type UnsealRequest,
  unsealRequest,
  type WebauthnOptions,
} from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import {
  Access,
  isFromInternet,
  Operator,
  type OperatorCaller,
  RateLimit,
  ZodBody,
} from '../../platform/http/index.js';
import { problem } from '../../platform/problem/index.js';
import { PasskeyProofService } from '../auth/passkey-proof.service.js';
import { SealedCardService } from './sealed-card.service.js';
import { UnsealService } from './unseal.service.js';

/** The only endpoints of a sealed node besides health checks and conditions: its identity, its seal status and unsealing. */
@Controller()
export class SealedController {
  constructor(
    private readonly card: SealedCardService,
    private readonly unsealing: UnsealService,
    private readonly passkeys: PasskeyProofService,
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

  @Post('admin/v1/login/passkey/options')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('login')
  passkeyOptions(@Req() http: Request): Promise<WebauthnOptions> {
    return this.passkeys.options('login', null, http);
  }

  /**
   * Needs no login, which a sealed node cannot check. Knowing the secret is the authorization. But unlike an unseal key,
   * a passphrase can be guessed and is costly to check, so the internet listener first asks for a passkey.
   */
  @Post('admin/v1/unseal')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'anyone' })
  @RateLimit('unseal')
  async unseal(
    @Operator() operator: OperatorCaller | undefined,
    @ZodBody(unsealRequest) request: UnsealRequest,
    @Req() http: Request,
  ): Promise<SealStatus> {
    if (isFromInternet(http) && (await this.unsealing.status()).opening?.kind === 'passphrase') {
      if (request.passkey === undefined) throw problem('PASSKEY_REQUIRED', 'send a passkey with the passphrase');
      await this.passkeys.verify(request.passkey, { purpose: 'login' }, http);
    }
    return this.unsealing.take(request, operator);
  }

  @All('{*path}')
  @Access({ listener: 'every', who: 'anyone' })
  @RateLimit('peer')
  reject(): never {
    throw problem('SEALED', 'this node is sealed: an operator must unseal it first', { retryAfter: 60 });
  }
}
