import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import {
  type CreatedInvite,
  type InviteId,
  inviteIdField,
  type InvitesQuery,
  invitesQuery,
  type InviteView,
  type NewInvite,
  newInvite,
} from '@wardkeep/protocol/internal';
import { Access, Operator, type OperatorCaller, ZodBody, ZodParam, ZodQuery } from '../../../platform/http/index.js';
import { InvitesService } from './invites.service.js';

@Controller('admin/v1/invites')
export class InvitesController {
  constructor(private readonly invites: InvitesService) {}

  @Get()
  @Access({ listener: 'admin', role: 'viewer' })
  async list(@ZodQuery(invitesQuery) query: InvitesQuery): Promise<{ invites: InviteView[] }> {
    return { invites: await this.invites.list(query) };
  }

  /** The code appears only in this response. Convert it to upper case for a QR code. */
  @Post()
  @Access({ listener: 'admin', role: 'admin' })
  create(@Operator() operator: OperatorCaller, @ZodBody(newInvite) request: NewInvite): Promise<CreatedInvite> {
    return this.invites.create(operator, request);
  }

  @Post(':id/revoke')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  revoke(@Operator() operator: OperatorCaller, @ZodParam('id', inviteIdField) id: InviteId): Promise<InviteView> {
    return this.invites.revoke(operator, id);
  }
}
