import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import {
  type InvitationBody,
  invitationBody,
  type PeerInvitationResponse,
  type InvitationView,
  reshareChoice,
  type ReshareChoice,
  nextEpochKeysBody,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import {
  Access,
  BodyLimit,
  Operator,
  type OperatorCaller,
  RateLimit,
  StepUp,
  ZodBody,
} from '../../../platform/http/index.js';
import { InvitationService } from './invitation.service.js';

/** Body limit. The config chain grows with every epoch. */
const INVITATION_BYTES = 4 * 1024 * 1024;

/** Endpoints of a node invited to a federation: guardians send the invitation, and its operator accepts it. */
@Controller()
export class InvitationController {
  constructor(private readonly invitations: InvitationService) {}

  /** Unauthenticated. Security rests on the operators comparing the config's fingerprint words. */
  @Post('ceremony/v1/reshare/seat')
  @HttpCode(200)
  @Access({ listener: 'public', who: 'anyone' })
  @RateLimit('ceremony')
  async seat(
    @ZodBody(nextEpochKeysBody) { epoch }: z.infer<typeof nextEpochKeysBody>,
  ): Promise<{ card: string; announcement: string }> {
    const { card, announcement } = await this.invitations.cardFor(epoch);
    return { card: card.text, announcement: announcement.text };
  }

  @Post('ceremony/v1/reshare/invitation')
  @HttpCode(200)
  @Access({ listener: 'public', who: 'anyone' })
  @RateLimit('ceremony')
  @BodyLimit(INVITATION_BYTES)
  receive(@ZodBody(invitationBody) body: InvitationBody): Promise<PeerInvitationResponse> {
    return this.invitations.receive(body);
  }

  @Get('admin/v1/invitation')
  @Access({ listener: 'admin', role: 'viewer' })
  async show(): Promise<{ invitation: InvitationView | null }> {
    return { invitation: await this.invitations.view() };
  }

  @Post('admin/v1/invitation/accept')
  @HttpCode(200)
  @Access({ listener: 'admin', role: 'admin' })
  @StepUp()
  async accept(
    @Operator() operator: OperatorCaller,
    @ZodBody(reshareChoice) { reshareId }: ReshareChoice,
  ): Promise<{ invitation: InvitationView | null }> {
    await this.invitations.accept(operator, reshareId);
    return this.show();
  }
}
