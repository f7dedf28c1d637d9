import { Body, Controller } from '@nestjs/common';
import {
  type FederationResponse,
  type freshnessProofRequest,
  type KemKeys,
  type kemKeysRequest,
  PUBLIC_API,
  toMembershipRecord,
} from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import { Clock } from '../../platform/clock/clock.js';
import { Route } from '../../platform/http/index.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { KemKeyRepository } from '../membership/kem-key.repository.js';
import { AppHomeService } from './app-home/app-home.service.js';
import { WindingDownService } from './winding-down/winding-down.service.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';

/** Installed clients enrol without a spare, or under a name in its own script, only if nodes list these. */
const FEATURES = ['noSpare', 'ownScripts'];

/** Serves the membership record and freshness proofs, which clients verify themselves. */
@Controller()
export class FederationController {
  constructor(
    private readonly federation: FederationService,
    private readonly announcements: AnnouncementRepository,
    private readonly clock: Clock,
    private readonly winding: WindingDownService,
    private readonly homes: AppHomeService,
    private readonly kemKeys: KemKeyRepository,
  ) {}

  @Route(PUBLIC_API.federation)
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
      ...(await this.homes.findProofs(membership)),
      features: FEATURES,
      node: {
        index: this.federation.ownPosition(membership).index,
        softwareVersion: SOFTWARE_VERSION,
        time: this.clock.now(),
      },
    };
  }

  @Route(PUBLIC_API.kemKeys)
  async keys(@Body() { digests }: z.infer<typeof kemKeysRequest>): Promise<{ keys: KemKeys[] }> {
    return { keys: [...(await this.kemKeys.list(digests)).values()] };
  }

  @Route(PUBLIC_API.currency)
  async currency(@Body() { nonce }: z.infer<typeof freshnessProofRequest>): Promise<{ currency: string }> {
    const { current: config } = await this.federation.current();
    const { text } = await this.federation.sign('currency', { nonce, configId: config.id });
    return { currency: text };
  }
}
