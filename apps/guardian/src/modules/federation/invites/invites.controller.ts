import { Body, Controller, Param, Query } from '@nestjs/common';
import {
  ADMIN_API,
  type CreatedInvite,
  type InvitesQuery,
  type InvitesResponse,
  type InviteView,
  type NewInvite,
} from '@wardkeep/operator';
import type { InviteId } from '@wardkeep/protocol/internal';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { FirstCopiesService } from './first-copies.service.js';
import { InvitesService } from './invites.service.js';

@Controller()
export class InvitesController {
  constructor(
    private readonly invites: InvitesService,
    private readonly firstCopies: FirstCopiesService,
  ) {}

  @Route(ADMIN_API.invites)
  async list(@Query() query: InvitesQuery): Promise<InvitesResponse> {
    const closedBy = await this.invites.findClosure();
    const awaitedCopies = closedBy === null || closedBy === 'no-home' ? await this.firstCopies.findAwaited() : null;
    return { invites: await this.invites.list(query), closedBy, awaitedCopies };
  }

  /** The code appears only in this response. Convert it to upper case for a QR code. */
  @Route(ADMIN_API.createInvite)
  create(@Operator() operator: OperatorCaller, @Body() request: NewInvite): Promise<CreatedInvite> {
    return this.invites.create(operator, request);
  }

  @Route(ADMIN_API.revokeInvite)
  revoke(@Operator() operator: OperatorCaller, @Param('id') id: InviteId): Promise<InviteView> {
    return this.invites.revoke(operator, id);
  }
}
