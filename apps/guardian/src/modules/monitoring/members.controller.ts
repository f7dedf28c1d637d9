import { Controller } from '@nestjs/common';
import { ADMIN_API, type MembersResponse } from '@wardkeep/operator';
import { Route } from '../../platform/http/index.js';
import { UsageService } from './usage.service.js';

@Controller()
export class MembersController {
  constructor(private readonly usage: UsageService) {}

  @Route(ADMIN_API.members)
  count(): Promise<MembersResponse> {
    return this.usage.count();
  }
}
