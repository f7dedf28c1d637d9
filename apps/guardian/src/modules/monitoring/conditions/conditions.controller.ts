import { Controller, Get, Req } from '@nestjs/common';
import type { ConditionsResponse } from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import { Access } from '../../../platform/http/index.js';
import { contextOf } from '../../../platform/http/request-context.js';
import { problem } from '../../../platform/problem/index.js';
import { ConditionsService } from './conditions.service.js';

@Controller('admin/v1/conditions')
export class ConditionsController {
  constructor(private readonly conditions: ConditionsService) {}

  @Get()
  @Access({ listener: 'admin', role: 'viewer' })
  show(): Promise<ConditionsResponse> {
    return this.conditions.show();
  }
}

/** A sealed node cannot check a login, so it responds only on the console. */
@Controller('admin/v1/conditions')
export class SealedConditionsController {
  constructor(private readonly conditions: ConditionsService) {}

  @Get()
  @Access({ listener: 'every', who: 'anyone' })
  show(@Req() request: Request): Promise<ConditionsResponse> {
    if (contextOf(request).listener === 'console') return this.conditions.show();
    throw problem('SEALED', 'this node is sealed: an operator must unseal it first', { retryAfter: 60 });
  }
}
