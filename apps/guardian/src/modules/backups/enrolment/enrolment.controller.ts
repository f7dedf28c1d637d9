import { Controller, HttpCode, Post } from '@nestjs/common';
import {
  checkUpBody,
  commitRequest,
  LIMITS,
  stageHead,
  type CheckUpResponse,
  type CommitRequest,
  type StageHead,
  deliveryHead,
  type DeliveryHead,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Access, BodyLimit, type Payload, RawPayload, ZodBody, Caller } from '../../../platform/http/index.js';
import type { PeerCaller } from '../../peers/peer-auth.service.js';
import { CheckUpService } from './check-up.service.js';
import { CommitService } from './commit.service.js';
import { StagingService } from './staging.service.js';

/** Body limit for the statements and one parcel, escaped inside JSON. */
const ENROLMENT_JSON_BYTES = 8 * LIMITS.statementBytes;
/** Body limit for a commit, escaped inside JSON, and one parcel for each guardian that may be absent. */
const COMMIT_BODY_BYTES = 512 * 1024;

/** Enrolment and check-up endpoints. Owners authenticate with statements signed by the owner key. */
@Controller()
export class EnrolmentController {
  constructor(
    private readonly staging: StagingService,
    private readonly commits: CommitService,
    private readonly checkUps: CheckUpService,
  ) {}

  /** Stages one version of a backup. Idempotent. */
  @Post('v1/enrolments/stage')
  @HttpCode(200)
  @Access({ listener: 'public', who: 'invited' })
  @BodyLimit(ENROLMENT_JSON_BYTES)
  async stage(
    @ZodBody(stageHead) head: StageHead,
    @RawPayload(LIMITS.payloadBytes) payload: Payload,
  ): Promise<{ receipt: string }> {
    return { receipt: await this.staging.stage(head, payload) };
  }

  /** Commits a staged version. Idempotent; anyone may submit it. */
  @Post('v1/enrolments/commit')
  @HttpCode(200)
  @Access({ listener: 'public', who: 'owner' })
  @BodyLimit(COMMIT_BODY_BYTES)
  async commit(@ZodBody(commitRequest) body: CommitRequest): Promise<{ status: 'committed' }> {
    await this.commits.commit(body);
    return { status: 'committed' };
  }

  /** Reports the owner's backups on this node, with proofs of possession. */
  @Post('v1/owner/check-up')
  @HttpCode(200)
  @Access({ listener: 'public', who: 'owner' })
  async checkUp(@ZodBody(checkUpBody) body: z.infer<typeof checkUpBody>): Promise<CheckUpResponse> {
    return this.checkUps.respond(body.request, body.withSuite2);
  }

  /** Stages and commits a version for an owner's device that could not reach this node. Idempotent. */
  @Post('peer/v1/parcel')
  @HttpCode(200)
  @Access({ listener: 'public', who: 'peer', by: 'header' })
  @BodyLimit(ENROLMENT_JSON_BYTES)
  async deliver(
    @ZodBody(deliveryHead) head: DeliveryHead,
    @RawPayload(LIMITS.payloadBytes) payload: Payload,
    @Caller() peer: PeerCaller,
  ): Promise<{ receipt: string }> {
    return { receipt: await this.commits.takeDelivery(head, await payload.read(), peer.index) };
  }
}
