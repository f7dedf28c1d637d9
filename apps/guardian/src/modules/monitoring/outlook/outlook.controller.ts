import { Controller } from '@nestjs/common';
import { ADMIN_API, type OutlookResponse } from '@wardkeep/operator';
import { Route } from '../../../platform/http/index.js';
import { OutlookService } from './outlook.service.js';

@Controller()
export class OutlookController {
  constructor(private readonly outlook: OutlookService) {}

  @Route(ADMIN_API.outlook)
  async show(): Promise<OutlookResponse> {
    return { outlook: await this.outlook.show() };
  }
}
