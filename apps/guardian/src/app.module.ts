import { type DynamicModule, Module } from '@nestjs/common';
import { HttpModule } from './platform/http/http.module.js';
import { OpenApiController } from './platform/http/openapi.controller.js';
import { type NodeResources, PlatformModule } from './platform/platform.module.js';
import { AuthModule } from './modules/auth/auth.module.js';
import { BackupsModule } from './modules/backups/backups.module.js';
import { HealthModule } from './modules/repair/health.module.js';
import { CasesModule } from './modules/cases/cases.module.js';
import { ClaimsModule } from './modules/claims/claims.module.js';
import { EventsModule } from './modules/events/events.module.js';
import { FederationModule } from './modules/federation/federation.module.js';
import { AppHomeModule } from './modules/federation/app-home/app-home.module.js';
import { InvitesModule } from './modules/federation/invites/invites.module.js';
import { PortalModule } from './modules/federation/portal/portal.module.js';
import { WindingDownModule } from './modules/federation/winding-down/winding-down.module.js';
import { InheritanceModule } from './modules/inheritance/inheritance.module.js';
import { LogModule } from './modules/log/log.module.js';
import { MembershipModule } from './modules/membership/membership.module.js';
import { ConditionsModule } from './modules/monitoring/conditions/conditions.module.js';
import { MonitoringModule } from './modules/monitoring/monitoring.module.js';
import { NotificationsModule } from './modules/notifications/notifications.module.js';
import { PeersModule } from './modules/peers/peers.module.js';
import { RecoveryModule } from './modules/recovery/recovery.module.js';
import { RehearsalModule } from './modules/rehearsal/rehearsal.module.js';
import { ReleaseModule } from './modules/release/release.module.js';
import { RecordsModule } from './modules/records/records.module.js';
import { RelayModule } from './modules/relay/relay.module.js';
import { SendersModule } from './modules/senders/senders.module.js';
import { ReplicationModule } from './modules/replication/replication.module.js';
import { ReshareModule } from './modules/reshare/reshare.module.js';
import { SealModule, type SealParts } from './modules/seal/seal.module.js';
import { CopiesModule } from './modules/share-files/copies/copies.module.js';
import { ShareFilesModule } from './modules/share-files/share-files.module.js';
import { RestoreUploadModule } from './modules/share-files/upload/restore-upload.module.js';
import type { RestoreUploadService } from './modules/share-files/upload/restore-upload.service.js';
import { StatementsModule } from './modules/statements/statements.module.js';

/** Root module of an unsealed guardian node. */
@Module({})
export class AppModule {
  /** `resources` exist before the application starts; `seal` is the node's seal and key source. */
  static with(resources: NodeResources, seal: SealParts, uploads: RestoreUploadService): DynamicModule {
    return {
      module: AppModule,
      controllers: [OpenApiController],
      imports: [
        PlatformModule.with(resources),
        HttpModule,
        SealModule.with(seal),
        AuthModule,
        StatementsModule,
        LogModule,
        MembershipModule,
        WindingDownModule,
        AppHomeModule,
        PeersModule,
        FederationModule,
        ReplicationModule,
        InvitesModule,
        EventsModule,
        MonitoringModule,
        NotificationsModule,
        PortalModule,
        BackupsModule,
        ClaimsModule,
        RecoveryModule,
        InheritanceModule,
        RehearsalModule,
        ReleaseModule,
        CasesModule,
        RelayModule,
        SendersModule,
        RecordsModule,
        ReshareModule,
        ShareFilesModule,
        CopiesModule,
        RestoreUploadModule.with(uploads),
        HealthModule,
        ConditionsModule,
      ],
    };
  }
}

/** Root module of a sealed guardian node. */
@Module({})
export class SealedAppModule {}
