import { Controller, Get } from '@nestjs/common';
import type { PortalResponse } from '@wardkeep/protocol/internal';
import { Access } from '../../../platform/http/index.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { PortalService } from './portal.service.js';

const reject = defineProblems({
  /** The node does not serve the portal. */
  PORTAL_NOT_SERVED: 404,
});

/** Lists the files and digest of this node's portal, so that anyone can compare them. */
@Controller('v1/portal')
@Access({ listener: 'public', who: 'anyone' })
export class PortalController {
  constructor(private readonly portal: PortalService) {}

  @Get()
  async show(): Promise<PortalResponse> {
    const portal = await this.portal.find();
    if (portal === null) throw reject('PORTAL_NOT_SERVED', 'this node serves no portal');
    return portal;
  }
}
