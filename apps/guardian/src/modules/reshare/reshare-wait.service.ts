import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import {
  awaitedFor,
  isBeyondSaving,
  MAX_LEFT_BEHIND,
  parseGuardianIndex,
  type ReshareRecord,
  type ReshareWait,
  reshareWaits,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { ConsentQuorumService } from './consensus/consent-quorum.service.js';
import { PartsProgressService } from './consensus/parts-progress.service.js';
import { ConsentService } from './state/consent.service.js';
import { ReshareRecordService } from './state/reshare-record.service.js';

const LOG_EVERY_MS = 10_000;

/** Reports what each reshare is waiting for, to operators and in the log. */
@Injectable()
export class ReshareWaitService implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  /** Number of consecutive checks that have seen each wait. */
  #seen = new Map<string, number>();

  constructor(
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly reshares: ReshareRecordService,
    private readonly operatorConsent: ConsentService,
    private readonly consents: ConsentQuorumService,
    private readonly progress: PartsProgressService,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    const onFailure = (error: unknown): void =>
      this.log.error({ err: error }, 'failed to determine what a reshare is waiting for');
    this.#task = taskRegistry.create({ work: () => this.logLasting(), everyMs: LOG_EVERY_MS, onFailure });
  }

  onApplicationBootstrap(): void {
    this.#task.poke(LOG_EVERY_MS);
  }

  /** Combines the waits that the statements show with this node's local state. */
  async of(record: ReshareRecord): Promise<ReshareWait[]> {
    const { current } = await this.federation.current();
    // Another reshare has ended the old epoch.
    if (![record.membership.current.id, record.proposal.successor.id].includes(current.id)) return [];
    const waits = reshareWaits(record, this.clock.now());
    if (record.certificate !== null) return waits;
    if (this.federation.findSelf(current) !== null && !this.readiness.isInformed)
      return [{ what: 'catch-up', guardians: [], until: null }, ...waits];
    const isConductorsTurn = record.call === null && waits[0]?.what === 'conductor';
    const cause = isConductorsTurn ? await this.#findBeforeFreeze(record) : null;
    return cause === null ? waits : [cause];
  }

  async #findBeforeFreeze(record: ReshareRecord): Promise<ReshareWait | null> {
    const undealt = await this.operatorConsent.listLeftBehind(record);
    const awaited = undealt.flatMap((each) => (isBeyondSaving(record, each) ? [] : awaitedFor(record, each)));
    if (awaited.length > 0)
      return { what: 'dealings', guardians: [...new Set(awaited)].toSorted((a, b) => a - b), until: null };
    if (undealt.length > MAX_LEFT_BEHIND) return { what: 'too-many-left-behind', guardians: [], until: null };
    const self = this.federation.findSelf(record.membership.current);
    const isAsked = self !== null && (await this.operatorConsent.findQuestion(record, false)) !== null;
    const guardians = isAsked ? [parseGuardianIndex(self.index)] : this.consents.pendingIn(record);
    return guardians.length > 0 ? { what: 'consent', guardians, until: null } : this.progress.findWait(record);
  }

  /** Logs a wait once, at the second consecutive check, because most end within a second. */
  async logLasting(): Promise<void> {
    const seen = new Map<string, number>();
    for (const record of await this.reshares.list())
      for (const wait of await this.of(record)) {
        const key = JSON.stringify([record.id, wait]);
        const count = (this.#seen.get(key) ?? 0) + 1;
        seen.set(key, count);
        if (count === 2) this.log.info({ reshareId: record.id, ...wait }, 'reshare is waiting');
      }
    this.#seen = seen;
  }
}
