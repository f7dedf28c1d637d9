import { Module } from '@nestjs/common';
import { HomeMonitorWorker } from './home-monitor.worker.js';
import { HomeUpkeepWorker } from './home-upkeep.worker.js';

/** What a node does about the app's home without its operator. */
@Module({ providers: [HomeMonitorWorker, HomeUpkeepWorker], exports: [HomeMonitorWorker] })
export class HomeUpkeepModule {}
