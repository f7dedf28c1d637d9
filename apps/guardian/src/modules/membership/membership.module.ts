import { Global, Module } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { AnnouncementRepository } from './announcement.repository.js';
import { EpochTransitionService } from './epoch-transition.service.js';
import { ConfigRepository } from './config.repository.js';
import { FederationService } from './federation.service.js';
import { FreezeService } from './freeze.service.js';
import { KemKeyRepository } from './kem-key.repository.js';
import { MembershipRepository } from './membership.repository.js';
import { MemoryRepository } from './memory.repository.js';
import { OwnCardService } from './own-card.service.js';

const PROVIDERS = [
  AnnouncementRepository,
  ConfigRepository,
  EpochTransitionService,
  FederationService,
  FreezeService,
  KemKeyRepository,
  MembershipRepository,
  MemoryRepository,
  OwnCardService,
];

/** The verified membership and this node's place in it (docs/protocol/membership.md). Global: every flow needs it. */
@Global()
@Module({ imports: [DiscoveryModule], providers: PROVIDERS, exports: PROVIDERS })
export class MembershipModule {}
