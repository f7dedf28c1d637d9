import { Controller, Query, Req } from '@nestjs/common';
import {
  ADMIN_API,
  type ConditionsQuery,
  type ConditionsResponse,
  type ConditionView,
  SEALED_API,
  VERSION_2_CONDITION_IDS,
  VERSION_3_CONDITION_IDS,
  VERSION_4_CONDITION_IDS,
  VERSION_5_CONDITION_IDS,
  VERSION_6_CONDITION_IDS,
} from '@wardkeep/operator';
import type { Request } from 'express';
import { Route } from '../../../platform/http/index.js';
import { contextOf } from '../../../platform/http/request-context.js';
import { problem } from '../../../platform/problem/index.js';
import { ConditionsService } from './conditions.service.js';

function inVersion({ version }: ConditionsQuery, all: ConditionsResponse): ConditionsResponse {
  const later = [
    VERSION_2_CONDITION_IDS,
    VERSION_3_CONDITION_IDS,
    VERSION_4_CONDITION_IDS,
    VERSION_5_CONDITION_IDS,
    VERSION_6_CONDITION_IDS,
  ]
    .slice(version - 1)
    .flat();
  const isKnown = ({ id }: ConditionView): boolean => !later.includes(id);
  return { ...all, raised: all.raised.filter(isKnown), pending: all.pending.filter(isKnown) };
}

@Controller()
export class ConditionsController {
  constructor(private readonly conditions: ConditionsService) {}

  @Route(ADMIN_API.conditions)
  async show(@Query() query: ConditionsQuery): Promise<ConditionsResponse> {
    return inVersion(query, await this.conditions.show());
  }
}

/** A sealed node cannot check a login, so it responds only on the console. */
@Controller()
export class SealedConditionsController {
  constructor(private readonly conditions: ConditionsService) {}

  @Route(SEALED_API.conditions)
  async show(@Req() request: Request, @Query() query: ConditionsQuery): Promise<ConditionsResponse> {
    if (contextOf(request).listener === 'console') return inVersion(query, await this.conditions.show());
    throw problem('SEALED', 'this node is sealed: an operator must unseal it first', { retryAfter: 60 });
  }
}
