import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleInit } from '@nestjs/common';
import { CEREMONY_API, type Guardian, type ProposedConfig } from '@wardkeep/protocol/internal';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { AnnouncementRepository } from '../../membership/announcement.repository.js';
import { NodeClient } from '../../peers/node.client.js';
import { PeerRejectedError } from '../../peers/transport.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { verifyProposedConfigCached } from '../../membership/memoized-verifiers.js';
import { ConfigRepository } from '../../membership/config.repository.js';
import { FoundingHomeRepository } from '../app-home/founding-home.repository.js';
import { CeremonyService, proposalOf } from './ceremony.service.js';

const MIN_PAUSE_MS = 1000;
const MAX_PAUSE_MS = 15_000;
const TIMEOUT_MS = 5000;

/**
 * Sends the config that this node has signed to all other members until it is sealed. Each exchange merges the
 * signatures of both sides, so the ceremony completes even if the nodes are never all online at once.
 */
@Injectable()
export class CeremonyExchangeWorker implements OnModuleInit, OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  #pause = MIN_PAUSE_MS;
  #isLastRoundDue = false;

  constructor(
    private readonly ceremony: CeremonyService,
    private readonly configs: ConfigRepository,
    private readonly own: OwnCardService,
    private readonly announcements: AnnouncementRepository,
    private readonly homes: FoundingHomeRepository,
    private readonly nodes: NodeClient,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.#round(signal),
      everyMs: null,
      retryMs: MAX_PAUSE_MS,
      onFailure: (error) => this.log.error({ err: error }, 'ceremony round failed'),
    });
  }

  onModuleInit(): void {
    this.ceremony.onChanged(() => {
      this.#pause = MIN_PAUSE_MS;
      this.#isLastRoundDue = true;
      this.#task.poke();
    });
  }

  onApplicationBootstrap(): void {
    this.#task.poke();
  }

  async #round(signal: AbortSignal): Promise<void> {
    if (!(await this.#exchange(signal))) return;
    this.#task.poke(this.#pause);
    this.#pause = Math.min(MAX_PAUSE_MS, this.#pause * 1.5);
  }

  /** Exchanges signatures with every other member. Returns whether another round is needed. */
  async #exchange(signal: AbortSignal): Promise<boolean> {
    const all = await this.configs.list();
    const signed = all.find(({ status }) => status === 'signed');
    const sealed = all.find(({ status }) => status === 'sealed');
    // After sealing, the others get one last round. A node that is down then fetches the result itself.
    const isLast = sealed !== undefined && this.#isLastRoundDue;
    const config = signed?.config ?? (isLast ? sealed.config : undefined);
    if (config === undefined) return false;
    this.#isLastRoundDue = false;
    const others = config.guardians.filter(({ signingKey }) => signingKey !== this.own.key);
    await Promise.all(others.map((guardian) => this.#exchangeWith(config, guardian, signal)));
    return signed !== undefined;
  }

  async #exchangeWith(config: ProposedConfig, guardian: Guardian, signal: AbortSignal): Promise<void> {
    try {
      const urls = (await this.announcements.find(guardian.signingKey))?.body.urls ?? [];
      const options = { timeoutMs: TIMEOUT_MS, signal };
      const response = await this.nodes
        .request(urls, CEREMONY_API.signatures, { config: config.statement.text }, options)
        .catch(async (error: unknown) => {
          if (!(error instanceof PeerRejectedError) || error.code !== 'PROPOSAL_NOT_FOUND') throw error;
          const proposal = await proposalOf(config, this.announcements, this.homes);
          return this.nodes.request(urls, CEREMONY_API.proposal, proposal, options);
        });
      const other = verifyProposedConfigCached(response.config);
      if (other.id === config.id) await this.ceremony.merge(other);
    } catch (error) {
      if (signal.aborted) return;
      this.log.debug({ guardian: guardian.index, err: error }, 'ceremony exchange failed');
    }
  }
}
