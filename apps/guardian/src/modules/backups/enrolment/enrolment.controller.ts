import { Body, Controller } from '@nestjs/common';
import {
  type CheckInviteRequest,
  type CheckInviteResponse,
  type CheckUpBody,
  type CheckUpResponse,
  type CommitRequest,
  type DeliveryHead,
  omitKnownParts,
  PEER_API,
  PUBLIC_API,
  type StageHead,
} from '@wardkeep/protocol/internal';
import { Caller, type Payload, RawPayload, Route } from '../../../platform/http/index.js';
import type { PeerCaller } from '../../peers/peer-auth.service.js';
import { CheckUpService } from './check-up.service.js';
import { CommitService } from './commit.service.js';
import { InviteTurnService } from './invite-turn.service.js';
import { StagingService } from './staging.service.js';

/** Enrolment and check-up endpoints. Owners authenticate with statements signed by the owner key. */
@Controller()
export class EnrolmentController {
  constructor(
    private readonly staging: StagingService,
    private readonly commits: CommitService,
    private readonly checkUps: CheckUpService,
    private readonly turns: InviteTurnService,
  ) {}

  /** Only guardians and the holders of an invite know its key. */
  @Route(PUBLIC_API.checkInvite)
  async checkInvite(@Body() body: CheckInviteRequest): Promise<CheckInviteResponse> {
    return { status: await this.turns.check(body) };
  }

  /** Stages one version of a backup. Idempotent. */
  @Route(PUBLIC_API.stage)
  async stage(@Body() head: StageHead, @RawPayload() payload: Payload): Promise<{ receipt: string }> {
    return { receipt: await this.staging.stage(head, payload) };
  }

  /** Commits a staged version. Idempotent; anyone may submit it. */
  @Route(PUBLIC_API.commit)
  async commit(@Body() body: CommitRequest): Promise<{ status: 'committed' }> {
    await this.commits.commit(body);
    return { status: 'committed' };
  }

  /** Reports the owner's backups on this node, with proofs of possession. */
  @Route(PUBLIC_API.checkUp)
  async checkUp(@Body() body: CheckUpBody): Promise<CheckUpResponse> {
    return omitKnownParts(await this.checkUps.respond(body.request, body), body.known);
  }

  /** Stages and commits a version for an owner's device that could not reach this node. Idempotent. */
  @Route(PEER_API.parcel)
  async deliver(
    @Body() head: DeliveryHead,
    @RawPayload() payload: Payload,
    @Caller() peer: PeerCaller,
  ): Promise<{ receipt: string }> {
    return { receipt: await this.commits.takeDelivery(head, await payload.read(), peer.index) };
  }
}
