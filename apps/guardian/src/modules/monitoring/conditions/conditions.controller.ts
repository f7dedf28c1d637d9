import { Controller, Get, Req } from '@nestjs/common';
import {
  conditionsQuery,
  type ConditionsQuery,
  type ConditionsResponse,
  type ConditionView,
  VERSION_2_CONDITION_IDS,
} from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { Access, ZodQuery } from '../../../platform/http/index.js';
import { contextOf } from '../../../platform/http/request-context.js';
import { problem } from '../../../platform/problem/index.js';
import { ConditionsService } from './conditions.service.js';

function inVersion({ version }: ConditionsQuery, all: ConditionsResponse): ConditionsResponse {
  const isKnown = ({ id }: ConditionView): boolean => version >= 2 || !VERSION_2_CONDITION_IDS.includes(id);
  return { ...all, raised: all.raised.filter(isKnown), pending: all.pending.filter(isKnown) };
}

@Controller('admin/v1/conditions')
export class ConditionsController {
  constructor(private readonly conditions: ConditionsService) {}

  @Get()
  @Access({ listener: 'admin', role: 'viewer' })
  async show(@ZodQuery(conditionsQuery) query: ConditionsQuery): Promise<ConditionsResponse> {
    return inVersion(query, await this.conditions.show());
  }
}

/** A sealed node cannot check a login, so it responds only on the console. */
@Controller('admin/v1/conditions')
export class SealedConditionsController {
  constructor(private readonly conditions: ConditionsService) {}

  @Get()
  @Access({ listener: 'every', who: 'anyone' })
  async show(@Req() request: Request, @ZodQuery(conditionsQuery) query: ConditionsQuery): Promise<ConditionsResponse> {
    if (contextOf(request).listener === 'console') return inVersion(query, await this.conditions.show());
    throw problem('SEALED', 'this node is sealed: an operator must unseal it first', { retryAfter: 60 });
  }
}
