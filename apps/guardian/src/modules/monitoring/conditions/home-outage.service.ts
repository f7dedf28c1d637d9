import { Injectable } from '@nestjs/common';
import { HomeMonitorWorker } from '../../federation/app-home/home-monitor.worker.js';
import { FederationService } from '../../membership/federation.service.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';
import { findServedMembership } from './federation-check.service.js';

/** Reports an outage of the app's home. */
@Injectable()
export class HomeOutageService implements ConditionCheck {
  constructor(
    private readonly federation: FederationService,
    private readonly monitor: HomeMonitorWorker,
  ) {}

  async observe(): Promise<Observations> {
    const home = (await findServedMembership(this.federation)) === null ? null : await this.monitor.describe();
    if (home === null) return { 'home-down': null };
    const { url, holder, seenAt, problem } = home;
    if (problem !== null) return { 'home-down': finding(`${url}, which ${holder} runs, is down: ${problem}.`) };
    // Nothing is known right after a start, which must not clear the condition.
    return seenAt === null ? {} : { 'home-down': null };
  }
}
