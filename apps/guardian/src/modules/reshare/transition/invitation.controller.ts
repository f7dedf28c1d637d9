import { Body, Controller } from '@nestjs/common';
import { ADMIN_API, type InvitationView, type ReshareChoice } from '@wardkeep/operator';
import {
  CEREMONY_API,
  type InvitationBody,
  type nextEpochKeysBody,
  type PeerInvitationResponse,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Operator, type OperatorCaller, Route } from '../../../platform/http/index.js';
import { InvitationService } from './invitation.service.js';

/** Endpoints of a node invited to a federation: guardians send the invitation, and its operator accepts it. */
@Controller()
export class InvitationController {
  constructor(private readonly invitations: InvitationService) {}

  /** Unauthenticated. Security rests on the operators comparing the config's fingerprint words. */
  @Route(CEREMONY_API.newcomerKeys)
  async seat(@Body() { epoch }: z.infer<typeof nextEpochKeysBody>): Promise<{ card: string; announcement: string }> {
    const { card, announcement } = await this.invitations.cardFor(epoch);
    return { card: card.text, announcement: announcement.text };
  }

  @Route(CEREMONY_API.invitation)
  receive(@Body() body: InvitationBody): Promise<PeerInvitationResponse> {
    return this.invitations.receive(body);
  }

  @Route(ADMIN_API.invitation)
  async show(): Promise<{ invitation: InvitationView | null }> {
    return { invitation: await this.invitations.view() };
  }

  @Route(ADMIN_API.acceptInvitation)
  async accept(
    @Operator() operator: OperatorCaller,
    @Body() { reshareId }: ReshareChoice,
  ): Promise<{ invitation: InvitationView | null }> {
    await this.invitations.accept(operator, reshareId);
    return this.show();
  }
}
