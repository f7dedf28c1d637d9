import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleInit } from '@nestjs/common';
import { findHome, type Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { AppHomeService } from './app-home.service.js';

const FIRST_WAIT_MS = 250;
const LONGEST_WAIT_MS = 30_000;

/** Signs the standing home again after a reshare, and notes since when this node has waited for a first one. */
@Injectable()
export class HomeUpkeepWorker implements OnModuleInit, OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  /** The config in which this node has asked its peers for their statements, and when. */
  #asked: { readonly configId: string; readonly mark: number } | undefined;
  #waitMs = FIRST_WAIT_MS;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly homes: AppHomeService,
    private readonly statements: StatementService,
    @Inject(LOG) log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.signAgain(),
      everyMs: null,
      onFailure: (error) => log.error({ err: error }, 'cannot sign the home of the app again'),
    });
  }

  /** A node that is in a federation at its first start has been upgraded. What expired before then must stay expired. */
  async onModuleInit(): Promise<void> {
    if ((await this.settings.find('home-awaited-since')) !== null) return;
    const since = (await this.federation.find()) === null ? 0 : this.clock.now();
    await this.db.write((tx) => this.settings.save(tx, 'home-awaited-since', String(since)));
    await this.federation.refresh();
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.#task.poke());
  }

  /** Signs the home of an earlier epoch as number 1, unless the current epoch has a home. */
  async signAgain(): Promise<void> {
    const membership = await this.federation.current();
    const { current } = membership;
    const self = this.federation.findSelf(current);
    if (self === null || this.federation.isSuperseded) return;
    // Votes are read after this check, so that they include what the pulls brought.
    const isInformed = this.#hasHeardPeers(membership);
    const votes = await this.homes.listVotes(this.db);
    const home = findHome(votes, membership);
    if (home === null || home.epoch === current.epoch) return;
    const { url, holder } = home;
    const own = votes.filter(({ by }) => by.configId === current.id && by.index === self.index);
    if (own.some(({ body }) => body.number === 1 && body.url === url && body.holder === holder)) return;
    if (!isInformed) {
      this.#askPeers(membership, self.index);
      return;
    }
    const fields = { configId: current.id, number: 1, url, holder };
    await this.statements.publish(await this.federation.sign('app-home', fields, current));
  }

  /** A newcomer with only part of the old votes would take an older home for the standing one. */
  #hasHeardPeers({ current, size }: Membership): boolean {
    if (this.#asked?.configId !== current.id || !this.readiness.isInformed) return false;
    const { mark } = this.#asked;
    const heard = current.guardians.filter(({ index }) => this.readiness.hasPulledSince(index, mark));
    return heard.length >= size.startupPeers;
  }

  #askPeers({ current }: Membership, own: number): void {
    if (this.#asked?.configId !== current.id) {
      this.#asked = { configId: current.id, mark: this.readiness.mark() };
      this.#waitMs = FIRST_WAIT_MS;
      for (const { index } of current.guardians) if (index !== own) this.readiness.requestPull(index);
    }
    this.#task.poke(this.#waitMs);
    this.#waitMs = Math.min(LONGEST_WAIT_MS, this.#waitMs * 2);
  }
}
