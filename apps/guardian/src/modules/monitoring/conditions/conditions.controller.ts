import { Controller, Req } from '@nestjs/common';
import { ADMIN_API, type ConditionsResponse, SEALED_API } from '@wardkeep/operator';
import type { Request } from 'express';
import { Route } from '../../../platform/http/index.js';
import { contextOf } from '../../../platform/http/request-context.js';
import { problem } from '../../../platform/problem/index.js';
import { ConditionsService } from './conditions.service.js';

@Controller()
export class ConditionsController {
  constructor(private readonly conditions: ConditionsService) {}

  @Route(ADMIN_API.conditions)
  show(): Promise<ConditionsResponse> {
    return this.conditions.show();
  }
}

/** A sealed node cannot check a login, so it responds only on the console. */
@Controller()
export class SealedConditionsController {
  constructor(private readonly conditions: ConditionsService) {}

  @Route(SEALED_API.conditions)
  async show(@Req() request: Request): Promise<ConditionsResponse> {
    if (contextOf(request).listener === 'console') return this.conditions.show();
    throw problem('SEALED', 'this node is sealed: an operator must unseal it first', { retryAfter: 60 });
  }
}
