import { Controller, Get, Post } from '@nestjs/common';
import {
  deathNoticeRequest,
  type DeathNoticeResponse,
  type DeathNoticeRequest,
  type DeathNoticesResponse,
} from '@wardkeep/protocol/internal';
import { Access, Operator, StepUp, ZodBody, type OperatorCaller } from '../../platform/http/index.js';
import { DeathNoticeService } from '../inheritance/death-notices/death-notice.service.js';
import { DeathNoticeViewService } from './death-notice-view.service.js';

@Controller('/admin/v1')
export class DeathNoticesController {
  constructor(
    private readonly notices: DeathNoticeService,
    private readonly views: DeathNoticeViewService,
  ) {}

  @Access({ listener: 'admin', role: 'viewer' })
  @Get('death-notices')
  list(): Promise<DeathNoticesResponse> {
    return this.views.list();
  }

  @Access({ listener: 'admin', role: 'case-officer' })
  @StepUp()
  @Post('death-notices')
  tell(
    @ZodBody(deathNoticeRequest) body: DeathNoticeRequest,
    @Operator() operator: OperatorCaller,
  ): Promise<DeathNoticeResponse> {
    return this.notices.publish(body, operator);
  }
}
