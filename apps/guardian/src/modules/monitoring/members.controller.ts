import { Controller, Get } from '@nestjs/common';
import type { MembersResponse } from '@wardkeep/protocol/internal';
import { Access } from '../../platform/http/index.js';
import { UsageService } from './usage.service.js';

@Controller('admin/v1/members')
export class MembersController {
  constructor(private readonly usage: UsageService) {}

  @Get()
  @Access({ listener: 'admin', role: 'viewer' })
  count(): Promise<MembersResponse> {
    return this.usage.count();
  }
}
