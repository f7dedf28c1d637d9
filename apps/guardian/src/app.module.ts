import { type DynamicModule, Module } from '@nestjs/common';
import { CarryModule } from './modules/carry/carry.module.js';
import { EnrolmentModule } from './modules/enrolment/enrolment.module.js';
import { EventsModule } from './modules/events/events.module.js';
import { FederationCoreModule } from './modules/federation-core/federation-core.module.js';
import { FederationModule } from './modules/federation/federation.module.js';
import { HealthModule } from './modules/backups/health/health.module.js';
import { InvitesModule } from './modules/invites/invites.module.js';
import { LogModule } from './modules/log/log.module.js';
import { MailModule } from './modules/mail/mail.module.js';
import { MembersModule } from './modules/members/members.module.js';
import { NoticesModule } from './modules/notices/notices.module.js';
import { PeersModule } from './modules/peers/peers.module.js';
import { PortalModule } from './modules/portal/portal.module.js';
import { RecordsModule } from './modules/replication/records/records.module.js';
import { RecoveryModule } from './modules/recovery/recovery.module.js';
import { ReshareModule } from './modules/reshare/reshare.module.js';
import { ShareFilesModule } from './modules/share-files/share-files.module.js';
import { SealModule, type SealParts } from './modules/seal/seal.module.js';
import { StatementsModule } from './modules/statements/statements.module.js';
import { SyncModule } from './modules/sync/sync.module.js';
import { OperatorsModule } from './modules/operators/operators.module.js';
import { WindingDownModule } from './modules/winding-down/winding-down.module.js';
import { HttpModule } from './platform/http/http.module.js';
import { OpenApiController } from './platform/http/openapi.controller.js';
import { type NodeResources, PlatformModule } from './platform/platform.module.js';

/** One guardian. */
@Module({})
export class AppModule {
  /**
   * @param resources - What exists before the application does.
   * @param seal - What seals the node, and keeps its root key.
   */
  static with(resources: NodeResources, seal: SealParts): DynamicModule {
    return {
      module: AppModule,
      controllers: [OpenApiController],
      imports: [
        PlatformModule.with(resources),
        HttpModule,
        SealModule.with(seal),
        OperatorsModule,
        StatementsModule,
        LogModule,
        FederationCoreModule,
        WindingDownModule,
        PeersModule,
        FederationModule,
        SyncModule,
        InvitesModule,
        EventsModule,
        MailModule,
        MembersModule,
        NoticesModule,
        PortalModule,
        EnrolmentModule,
        RecoveryModule,
        CarryModule,
        RecordsModule,
        ReshareModule,
        ShareFilesModule,
        HealthModule,
      ],
    };
  }
}
