import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { AfterRestoreResponse } from '@wardkeep/operator';
import {
  acknowledgedAt,
  backupIdField,
  latest,
  lostRenewalsOf,
  type Membership,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { defineProblems } from '../../../platform/problem/index.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { HoldingsService } from '../../backups/retention/holdings.service.js';
import { StoredVersionRepository } from '../../backups/storage/stored-version.repository.js';
import { VersionColumnsService } from '../../backups/storage/version-columns.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementStoreService } from '../../statements/statement-store.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { HealthStateRepository } from '../health-state.repository.js';

const reject = defineProblems({
  /** A repair waits until the guardians have dropped the renewals that a restore lost. */
  RENEWALS_LOST: 409,
});

const PAGE = 100;
const DEBOUNCE_MS = 2000;
/** Records keep arriving after a restore, so the interval starts short and doubles. */
const FIRST_PAUSE_MS = 5000;
const LONGEST_PAUSE_MS = 6 * 3_600_000;
const PAUSE_WHILE_LOST_MS = 15 * 60_000;

interface LostRenewal {
  readonly backupId: string;
  /** The manifest ids that this guardian has not agreed to drop in this epoch. */
  readonly unsigned: readonly string[];
  /** The guardians that have agreed to drop all of it in this epoch. */
  readonly agreeing: readonly number[];
  /** Whether a minority still has one, so that a reshare would try to carry it. */
  readonly isWithMinority: boolean;
}

/** Finds the renewals that restores have lost, and drops them at an operator's request (docs/protocol/backups.md). */
@Injectable()
export class LostRenewalService implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  readonly #queue = new SerialQueue();
  #pauseMs = FIRST_PAUSE_MS;

  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly floor: VersionFloorService,
    private readonly versions: StoredVersionRepository,
    private readonly columns: VersionColumnsService,
    private readonly holdings: HoldingsService,
    private readonly store: StatementStoreService,
    private readonly intake: StatementService,
    private readonly state: HealthStateRepository,
    private readonly audit: AuditRepository,
    @Inject(LOG) log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: async (signal) => {
        const found = await this.#queue.run(() => this.#refresh(signal));
        this.#pauseMs = Math.min(2 * this.#pauseMs, found.length > 0 ? PAUSE_WHILE_LOST_MS : LONGEST_PAUSE_MS);
      },
      everyMs: () => this.#pauseMs,
      retryMs: PAUSE_WHILE_LOST_MS,
      onFailure: (error) => log.error({ err: error }, 'cannot look for lost renewals'),
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(({ instances }) => {
      this.#pauseMs = FIRST_PAUSE_MS;
      if (instances.length > 0) this.#task.poke(DEBOUNCE_MS);
    });
    this.store.onNew(({ body }) => {
      if (body.type === 'renewal-lost') this.#task.poke(DEBOUNCE_MS);
    });
  }

  /** The result of the last search. */
  async describe(): Promise<AfterRestoreResponse['lostRenewals']> {
    const { count = 0, unsigned = 0 } = (await this.state.find('lost-renewals')) ?? {};
    return { count, unsigned };
  }

  /** The guardians that had agreed to drop every lost renewal at the last search; null if it found none. */
  async listAgreeing(): Promise<readonly number[] | null> {
    const found = await this.state.find('lost-renewals');
    return found === null || found.count === 0 ? null : found.agreeing;
  }

  /**
   * A repair would stop to ask about each lost renewal, and the answer would bring no older version back.
   *
   * @throws ProblemError RENEWALS_LOST.
   */
  async requireNone(): Promise<void> {
    if (!(await this.#queue.run(() => this.#refresh())).some(({ isWithMinority }) => isWithMinority)) return;
    throw reject('RENEWALS_LOST', 'the guardians must first drop the renewals that a restore has lost');
  }

  /**
   * Asks the peers again, and signs for each renewal that is still lost. It can be repeated.
   *
   * @throws ProblemError GUARDIAN_OUTDATED, and as `ReadinessGuardService.ensure`.
   */
  async drop(operator: OperatorCaller): Promise<void> {
    await this.readiness.ensure();
    await this.floor.ensure();
    await this.#queue.run(async () => {
      for (const { backupId, unsigned } of await this.#refresh())
        for (const id of unsigned) {
          const fields = { backupId: backupIdField.parse(backupId), manifestId: statementIdField.parse(id) };
          await this.db.write(async (tx) => {
            await this.intake.take(tx, {
              statement: await this.federation.sign('renewal-lost', fields),
              origin: 'self',
            });
            await this.audit.record(tx, operator, 'node.drop-renewal', `${backupId}/${id}`);
          });
        }
      await this.#refresh();
    });
  }

  async #refresh(signal?: AbortSignal): Promise<LostRenewal[]> {
    const found = await this.#search(await this.federation.current(), signal);
    const summary = {
      count: found.length,
      unsigned: found.filter(({ unsigned }) => unsigned.length > 0).length,
      agreeing: (found[0]?.agreeing ?? []).filter((index) => found.every(({ agreeing }) => agreeing.includes(index))),
    };
    const stored = { ...(await this.describe()), agreeing: (await this.listAgreeing()) ?? [] };
    if (JSON.stringify(summary) !== JSON.stringify(stored))
      await this.db.write((tx) => this.state.save(tx, 'lost-renewals', summary));
    return found;
  }

  async #search({ current, instances }: Membership, signal?: AbortSignal): Promise<LostRenewal[]> {
    const restoredAt = latest(...instances.map(acknowledgedAt));
    const self = this.federation.findSelf(current);
    if (restoredAt === null || self === null || !this.readiness.isReady) return [];
    const found: LostRenewal[] = [];
    for (let after: string | undefined = ''; after !== undefined;) {
      signal?.throwIfAborted();
      const ids: string[] = await this.versions.pageRenewed(this.db, restoredAt, after, PAGE);
      const records = await Promise.all(ids.map((id) => this.columns.read(this.db, id)));
      const asked = records.flatMap(({ item }) => [...item.versions, ...item.commits].map((each) => each.manifestId));
      const holdings = await this.holdings.askAll([...new Set(asked)], current, signal);
      for (const { item, statements } of records) {
        const lost = lostRenewalsOf(item, holdings, current, restoredAt);
        const drops = statements.filter((row) => row.config_id === current.id);
        const listUnsigned = (index: number): string[] =>
          lost.filter((id) => !drops.some((row) => row.signer_index === index && row.manifest_id === id));
        const unsigned = listUnsigned(self.index);
        const agreeing = current.guardians.map(({ index }) => index).filter((each) => listUnsigned(each).length === 0);
        const isWithMinority = lost
          .map((id) => [...holdings].flatMap(([index, { committed }]) => (committed.includes(id) ? [index] : [])))
          .some((holders) => holders.length > 0 && !current.size.hasRecoverQuorum(holders));
        if (lost.length > 0) found.push({ backupId: item.backupId, unsigned, agreeing, isWithMinority });
      }
      after = ids[PAGE - 1];
    }
    return found;
  }
}
