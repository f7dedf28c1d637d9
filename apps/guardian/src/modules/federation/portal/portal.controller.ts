import { Controller } from '@nestjs/common';
import { NODE_API, type PortalResponse } from '@wardkeep/protocol/internal';
import { Route } from '../../../platform/http/index.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { PortalService } from './portal.service.js';

const reject = defineProblems({
  /** The node does not serve the portal. */
  PORTAL_NOT_SERVED: 404,
});

/** Lists the files and digest of the page that this node serves. */
@Controller()
export class PortalController {
  constructor(private readonly portal: PortalService) {}

  @Route(NODE_API.portal)
  async show(): Promise<PortalResponse> {
    const portal = await this.portal.find();
    if (portal === null) throw reject('PORTAL_NOT_SERVED', 'this node serves no portal');
    return portal;
  }
}
