import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import {
  freshnessProofRequest,
  type FederationResponse,
  toMembershipRecord,
  kemKeysRequest,
  type KemKeys,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Clock } from '../../platform/clock/clock.js';
import { Access, ZodBody } from '../../platform/http/index.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { KemKeyRepository } from '../membership/kem-key.repository.js';
import { WindingDownService } from './winding-down/winding-down.service.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';

/** Serves the membership record and freshness proofs, which clients verify themselves. */
@Controller('v1/federation')
@Access({ listener: 'public', who: 'anyone' })
export class FederationController {
  constructor(
    private readonly federation: FederationService,
    private readonly announcements: AnnouncementRepository,
    private readonly clock: Clock,
    private readonly winding: WindingDownService,
    private readonly kemKeys: KemKeyRepository,
  ) {}

  @Get()
  async show(): Promise<FederationResponse> {
    const membership = await this.federation.current();
    const known = await this.announcements.findAll(
      membership.members.flatMap(({ guardian }) => membership.keysOfMember(guardian.index)),
    );
    const windingDown = (await this.winding.list()).map(({ text }) => text);
    return {
      membership: toMembershipRecord(membership),
      announcements: known.map(({ text }) => text),
      ...(windingDown.length === 0 ? {} : { windingDown }),
      node: {
        index: this.federation.ownPosition(membership).index,
        softwareVersion: SOFTWARE_VERSION,
        time: this.clock.now(),
      },
    };
  }

  @Post('kem-keys')
  @HttpCode(200)
  async keys(@ZodBody(kemKeysRequest) { digests }: z.infer<typeof kemKeysRequest>): Promise<{ keys: KemKeys[] }> {
    return { keys: [...(await this.kemKeys.list(digests)).values()] };
  }

  @Post('currency')
  @HttpCode(200)
  async currency(
    @ZodBody(freshnessProofRequest) { nonce }: z.infer<typeof freshnessProofRequest>,
  ): Promise<{ currency: string }> {
    const { current: config } = await this.federation.current();
    const { text } = await this.federation.sign('currency', { nonce, configId: config.id });
    return { currency: text };
  }
}
