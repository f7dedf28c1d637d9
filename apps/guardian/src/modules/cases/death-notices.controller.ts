import { Body, Controller } from '@nestjs/common';
import {
  ADMIN_API,
  type DeathNoticeRequest,
  type DeathNoticeResponse,
  type DeathNoticesResponse,
} from '@wardkeep/operator';
import { Operator, type OperatorCaller, Route } from '../../platform/http/index.js';
import { DeathNoticeService } from '../inheritance/death-notices/death-notice.service.js';
import { DeathNoticeViewService } from './death-notice-view.service.js';

@Controller()
export class DeathNoticesController {
  constructor(
    private readonly notices: DeathNoticeService,
    private readonly views: DeathNoticeViewService,
  ) {}

  @Route(ADMIN_API.deathNotices)
  list(): Promise<DeathNoticesResponse> {
    return this.views.list();
  }

  @Route(ADMIN_API.tellDeath)
  tell(@Body() body: DeathNoticeRequest, @Operator() operator: OperatorCaller): Promise<DeathNoticeResponse> {
    return this.notices.publish(body, operator);
  }
}
