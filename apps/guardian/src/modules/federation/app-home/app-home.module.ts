import { Global, Module } from '@nestjs/common';
import { AppHomeController } from './app-home.controller.js';
import { AppHomeHandler } from './app-home.handler.js';
import { AppHomeService } from './app-home.service.js';
import { HomeVoteService } from './home-vote.service.js';

/** Tracks where the app is published. Global, because invites, mails and claims depend on it. */
@Global()
@Module({
  controllers: [AppHomeController],
  providers: [AppHomeHandler, AppHomeService, HomeVoteService],
  exports: [AppHomeService],
})
export class AppHomeModule {}
