import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { HomeCheck } from '@wardkeep/operator';
import { Clock } from '../../../platform/clock/clock.js';
import { isLoopback, NodeConfig } from '../../../platform/config/node-config.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerTransport } from '../../peers/transport.js';
import { AppHomeService } from './app-home.service.js';
import { probeHome } from './probe-home.js';

const EVERY_MS = 10 * 60_000;
const AFTER_FAILURE_MS = 2 * 60_000;

type Reading = Pick<HomeCheck, 'url' | 'digest' | 'seenAt' | 'problem'> & { readonly hasFailed: boolean };

const UNREAD = { digest: null, seenAt: null, problem: null } as const;

/** Checks that the app's home still serves the app. One failed check is not reported. */
@Injectable()
export class HomeMonitorWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  #reading: Reading | undefined;
  #dueAt = 0;

  constructor(
    private readonly config: NodeConfig,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly homes: AppHomeService,
    private readonly transport: PeerTransport,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.#checkIfDue(signal),
      everyMs: AFTER_FAILURE_MS,
      onFailure: (error) => log.error({ err: error }, 'cannot check the home of the app'),
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.#task.poke());
  }

  /** @returns Null without a home. */
  async describe(): Promise<HomeCheck | null> {
    const home = await this.homes.find();
    if (home === null) return null;
    const { digest, seenAt, problem } = this.#reading?.url === home.url ? this.#reading : UNREAD;
    return { url: home.url, holder: home.holder, digest, seenAt, problem };
  }

  async check(url: string, signal?: AbortSignal): Promise<void> {
    const found = await probeHome(this.transport, url, signal);
    const before = this.#reading?.url === url ? this.#reading : { url, ...UNREAD, hasFailed: false };
    if ('digest' in found) {
      if (before.digest !== found.digest) this.log.info({ url, ...found }, 'the home of the app states a digest');
      this.#reading = { url, digest: found.digest, seenAt: this.clock.now(), problem: null, hasFailed: false };
    } else this.#reading = { ...before, problem: before.hasFailed ? found.problem : null, hasFailed: true };
    this.#dueAt = performance.now() + (this.#reading.hasFailed ? AFTER_FAILURE_MS / 2 : EVERY_MS);
  }

  async #checkIfDue(signal: AbortSignal): Promise<void> {
    const home = await this.homes.find();
    if (home === null || this.federation.findSelf((await this.federation.current()).current) === null) return;
    // A trial on one machine contacts no other.
    if (isOnThisMachine(this.config.file.publicUrl) && !isOnThisMachine(home.url)) return;
    if (this.#reading?.url !== home.url || performance.now() >= this.#dueAt) await this.check(home.url, signal);
  }
}

const isOnThisMachine = (url: string): boolean => isLoopback(new URL(url).hostname);
