import { Global, Module } from '@nestjs/common';
import { AppHomeController } from './app-home.controller.js';
import { AppHomeHandler } from './app-home.handler.js';
import { AppHomeService } from './app-home.service.js';
import { FoundingHomeRepository } from './founding-home.repository.js';
import { FoundingHomeWorker } from './founding-home.worker.js';
import { HomeCheckService } from './home-check.service.js';
import { HomeVoteService } from './home-vote.service.js';

/** Tracks where the app is published. Global, because invites, mails and claims depend on it. */
@Global()
@Module({
  controllers: [AppHomeController],
  providers: [
    AppHomeHandler,
    AppHomeService,
    FoundingHomeRepository,
    FoundingHomeWorker,
    HomeCheckService,
    HomeVoteService,
  ],
  exports: [AppHomeService, FoundingHomeRepository, HomeCheckService, HomeVoteService],
})
export class AppHomeModule {}
