import { type DynamicModule, Module } from '@nestjs/common';
import { AuthModule, PASSKEY_PROOF_PROVIDERS } from '../auth/auth.module.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { ConfigRepository } from '../membership/config.repository.js';
import { MembershipRepository } from '../membership/membership.repository.js';
import { MemoryRepository } from '../membership/memory.repository.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { HealthController } from '../../platform/health/health.controller.js';
import { HttpModule } from '../../platform/http/http.module.js';
import { KeySource, NodeSeal } from '../../platform/keystore/index.js';
import { type NodeResources, PlatformModule } from '../../platform/platform.module.js';
import { InstallationController } from './installation.controller.js';
import { KeyExportService } from './key-export.service.js';
import { KeySourceController } from './key-source.controller.js';
import { SealController } from './seal.controller.js';
import { SealService } from './seal.service.js';
import { SealedCardService } from './sealed-card.service.js';
import { SealedController } from './sealed.controller.js';
import { UnsealService } from './unseal.service.js';

/** Objects that both the sealed and the unsealed application use. */
export type SealParts = {
  readonly source: KeySource;
  readonly node: NodeSeal;
};

const partsOf = ({ source, node }: SealParts) => [
  { provide: KeySource, useValue: source },
  { provide: NodeSeal, useValue: node },
];

/** Sealing and key source management on an unsealed node. */
@Module({})
export class SealModule {
  static with(parts: SealParts): DynamicModule {
    return {
      module: SealModule,
      global: true,
      imports: [AuthModule],
      controllers: [InstallationController, SealController, KeySourceController],
      providers: [...partsOf(parts), KeyExportService, SealService],
      exports: [KeyExportService],
    };
  }
}

/** The platform and endpoints of a sealed node. */
@Module({})
export class SealedModule {
  static with(resources: NodeResources, parts: SealParts): DynamicModule {
    const readers = [
      AnnouncementRepository,
      ConfigRepository,
      MembershipRepository,
      MemoryRepository,
      StatementRepository,
    ];
    return {
      module: SealedModule,
      imports: [PlatformModule.sealed(resources), HttpModule],
      // Order matters: the last controller has the catch-all route.
      controllers: [HealthController, InstallationController, SealedController],
      providers: [...partsOf(parts), ...readers, ...PASSKEY_PROOF_PROVIDERS, SealedCardService, UnsealService],
    };
  }
}
