import { Module } from '@nestjs/common';
import { HomeUpkeepModule } from './app-home/home-upkeep.module.js';
import { AddressesController } from './addresses/addresses.controller.js';
import { NewAddressService } from './addresses/new-address.service.js';
import { CardCheckController } from './ceremony/card-check.controller.js';
import { CeremonyController } from './ceremony/ceremony.controller.js';
import { CeremonyExchangeWorker } from './ceremony/ceremony-exchange.worker.js';
import { CeremonyService } from './ceremony/ceremony.service.js';
import { FirstRunController } from './ceremony/first-run.controller.js';
import { FoundingService } from './ceremony/founding.service.js';
import { PreflightService } from './ceremony/preflight.service.js';
import { FederationAdminController } from './federation-admin.controller.js';
import { FederationController } from './federation.controller.js';
import { FederationStatusService } from './federation-status.service.js';
import { HelloController } from './hello.controller.js';
import { AcknowledgementWorker } from './instances/acknowledgement.worker.js';
import { InstanceAcknowledgementHandler, InstanceClaimHandler } from './instances/instance.handler.js';
import { InstanceClaimService } from './instances/instance-claim.service.js';
import { OwnInstanceWorker } from './instances/own-instance.worker.js';
import { TermsHandler } from './terms.handler.js';
import { TermsService } from './terms.service.js';
import { UrlAnnouncementHandler } from './url-announcement.handler.js';
import { UrlAnnouncementService } from './url-announcement.service.js';
import { ConfigViewService } from './config-view.service.js';

/** Founding ceremony, instances, terms, URL announcements and federation status. */
@Module({
  imports: [HomeUpkeepModule],
  controllers: [
    AddressesController,
    CardCheckController,
    CeremonyController,
    FirstRunController,
    FederationAdminController,
    FederationController,
    HelloController,
  ],
  providers: [
    CeremonyExchangeWorker,
    CeremonyService,
    ConfigViewService,
    FederationStatusService,
    FoundingService,
    NewAddressService,
    PreflightService,
    AcknowledgementWorker,
    InstanceClaimService,
    OwnInstanceWorker,
    TermsHandler,
    TermsService,
    InstanceAcknowledgementHandler,
    InstanceClaimHandler,
    UrlAnnouncementHandler,
    UrlAnnouncementService,
  ],
  exports: [FederationStatusService, TermsService],
})
export class FederationModule {}
