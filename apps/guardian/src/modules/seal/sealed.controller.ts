import { Body, Controller, Req } from '@nestjs/common';
import {
  ADMIN_API,
  type CardResponse,
  EVERY_OTHER_ROUTE,
  SEALED_API,
  type SealStatus,
  type UnsealRequest,
  type WebauthnOptions,
} from '@wardkeep/operator';
import { type HelloResponse, NODE_API } from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { isFromInternet, Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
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

  @Route(NODE_API.hello)
  hello(): Promise<HelloResponse> {
    return this.card.hello();
  }

  @Route(SEALED_API.card)
  showCard(): Promise<CardResponse> {
    return this.card.show();
  }

  @Route(ADMIN_API.sealStatus)
  status(): Promise<SealStatus> {
    return this.unsealing.status();
  }

  @Route(SEALED_API.passkeyLoginOptions)
  passkeyOptions(@Req() http: Request): Promise<WebauthnOptions> {
    return this.passkeys.options('login', null, http);
  }

  /**
   * Needs no login, which a sealed node cannot check. Knowing the secret is the authorization. But unlike an unseal key,
   * a passphrase can be guessed and is costly to check, so the internet listener first asks for a passkey.
   */
  @Route(ADMIN_API.unseal)
  async unseal(
    @Operator() operator: OperatorCaller | undefined,
    @Body() request: UnsealRequest,
    @Req() http: Request,
  ): Promise<SealStatus> {
    if (isFromInternet(http) && (await this.unsealing.status()).opening?.kind === 'passphrase') {
      if (request.passkey === undefined) throw problem('PASSKEY_REQUIRED', 'send a passkey with the passphrase');
      await this.passkeys.verify(request.passkey, { purpose: 'login' }, http);
    }
    return this.unsealing.take(request, operator);
  }

  @Route(EVERY_OTHER_ROUTE)
  reject(): never {
    throw problem('SEALED', 'this node is sealed: an operator must unseal it first', { retryAfter: 60 });
  }
}
