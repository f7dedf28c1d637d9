import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { COPY_PROBLEMS, type TrashView } from '@wardkeep/operator';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { codeOf } from '../../../platform/system-fault.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReplicationLeaseService } from '../../replication/replication-lease.service.js';
import { copiesProblem } from './copies-problems.js';
import { CopiesRepository, type CopiesState, type Sheet } from './copies.repository.js';
import { CopyChangesService } from './copy-changes.service.js';
import { CopyFilesService, OvertakenError, type Visit } from './copy-files.service.js';
import { CopyInventoryService } from './copy-inventory.service.js';
import { DestinationService } from './destination.service.js';
import { ExposedLoginsService } from './exposed-logins.service.js';
import { listSurplus } from './rotation.js';
import { StorageClient } from './storage.client.js';

const MINUTE_MS = 60_000;
/** On PostgreSQL, a request may have reached a process without the lease. */
const EVERY_MS = { sqlite: 5 * MINUTE_MS, postgresql: MINUTE_MS };
const LIST_EVERY_MS = 23 * 60 * MINUTE_MS;
/** 5, 10, 20, and from then on 40 minutes. */
const retryMs = (failures: number): number => 5 * MINUTE_MS * 2 ** Math.min(failures - 1, 3);

/** Sends copies when they are due, checks them daily, and deletes surplus ones. A sealed node has no such worker. */
@Injectable()
export class CopiesWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  readonly #queue = new SerialQueue();
  readonly #shutdown = new AbortController();
  #round = new AbortController();

  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly lease: ReplicationLeaseService,
    private readonly copies: CopiesRepository,
    private readonly destinations: DestinationService,
    private readonly inventory: CopyInventoryService,
    private readonly changes: CopyChangesService,
    private readonly files: CopyFilesService,
    private readonly exposed: ExposedLoginsService,
    private readonly client: StorageClient,
    private readonly clock: Clock,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.work(),
      everyMs: EVERY_MS[db.provider],
      retryMs: retryMs(1),
      onFailure: (error) => this.log.error({ err: error }, 'cannot keep the record of copies'),
    });
    taskRegistry.onShutdown('interrupt', () => {
      this.#shutdown.abort();
      this.#round.abort();
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.#task.poke());
    this.#task.poke();
  }

  /** Aborts when the node stops or is sealed. */
  get shutdown(): AbortSignal {
    return this.#shutdown.signal;
  }

  /** Ends an upload for the former sheet or storage, and begins again. */
  restart(): void {
    this.#round.abort();
    this.#task.poke();
  }

  /** Requests a copy whether or not anything has changed. */
  async requestCopy(): Promise<void> {
    await this.db.write((tx) => this.copies.update(tx, ({ requests }) => ({ requests: requests + 1 })));
    this.#task.poke();
  }

  /** Does whatever is due. A failure of the storage is recorded, not thrown. */
  work(): Promise<void> {
    return this.#queue.run(async () => {
      while (!this.shutdown.aborted) {
        this.#round = new AbortController();
        try {
          await this.#workOnce(this.#round.signal);
          return;
        } catch (error) {
          if (!(error instanceof OvertakenError) && !this.#round.signal.aborted) throw error;
        }
      }
    });
  }

  /**
   * Deletes this guardian's files of earlier epochs, including those of former sheets, but not a former machine's newer ones.
   *
   * @returns Their number.
   * @throws ProblemError INSTANCE_SUPERSEDED; STORAGE_KEEPS_VERSIONS or one of `COPY_PROBLEMS` if any file may remain.
   */
  deleteBefore(epoch: number): Promise<number> {
    return this.#delete(() => this.inventory.listBefore(epoch), { hasConsent: false });
  }

  /** Deletes the newer files of a former machine that an admin has seen and given up. Throws as {@link deleteBefore}. */
  deleteNewer(shown: readonly string[]): Promise<number> {
    const select = async (): Promise<string[]> =>
      (await this.inventory.listNewer()).filter((name) => shown.includes(name));
    return this.#delete(select, { hasConsent: true });
  }

  /** What the storage kept of deleted copies at the last listing; null without storage. */
  async findTrash(): Promise<TrashView | null> {
    const { storageId, checkedAt, trash } = await this.copies.getState();
    if (storageId === null) return null;
    // Until the first listing of new storage, the record is that of the former one.
    return checkedAt === null ? { isSeen: false, hidden: [], undeleted: [] } : trash;
  }

  async #delete(select: () => Promise<string[]>, consent: { hasConsent: boolean }): Promise<number> {
    this.federation.requireInstance();
    const { revision, storageId } = await this.copies.getState();
    const destination = await this.destinations.find();
    if (destination === null || storageId === null) return 0;
    const visit = { storage: this.client.open(destination), revision, signal: this.shutdown };
    await this.files.list(visit);
    const names = await select();
    await this.files.remove(visit, names, consent);
    const { files, trash } = await this.copies.getState();
    const left = files.filter((name) => names.includes(name));
    if (left.some((name) => !trash.hidden.includes(name)))
      throw copiesProblem('STORAGE_REFUSED', 'the storage still lists files that it was asked to delete');
    if (left.length > 0)
      throw copiesProblem(
        'STORAGE_KEEPS_VERSIONS',
        `the storage only hid ${left.length} of the files: let the key delete versions, or delete them on the provider's website`,
      );
    return names.length;
  }

  async #workOnce(signal: AbortSignal): Promise<void> {
    // The state is read first, so that its revision is never newer than the sheet and the destination.
    const state = await this.copies.getState();
    const sheet = await this.copies.findSheet();
    if (sheet === null || this.federation.isSuperseded || !(await this.lease.isHeld())) return;
    await this.exposed.note(sheet);
    await this.exposed.tryDue({ isAsked: state.requests > 0 }, signal);
    const destination = await this.destinations.find();
    if (await this.destinations.noticeEdit(state, destination)) throw new OvertakenError('the storage has changed');
    if (destination === null || !(await this.#isVisitDue(state, sheet))) return;
    const visit = { storage: this.client.open(destination), revision: state.revision, signal };
    let problem: CopiesState['problem'] = null;
    try {
      await this.#visit(visit, sheet, state.requests);
    } catch (error) {
      if (error instanceof OvertakenError || signal.aborted) throw error;
      this.log.error({ err: error }, 'cannot send or check copies');
      const code = COPY_PROBLEMS.find((each) => each === codeOf(error)) ?? 'COPY_NOT_WRITTEN';
      problem = { code, at: this.clock.now(), failures: (state.problem?.failures ?? 0) + 1 };
    }
    await this.files.record(visit, ({ requests }) => ({ problem, requests: Math.max(0, requests - state.requests) }));
  }

  async #isVisitDue(state: CopiesState, sheet: Sheet): Promise<boolean> {
    const { requests, problem, checkedAt } = state;
    const hasPassed = (ms: number, since: number): boolean => Math.abs(this.clock.now() - since) >= ms;
    if (requests > 0) return true;
    if (problem !== null) return hasPassed(retryMs(problem.failures), problem.at);
    return checkedAt === null || hasPassed(LIST_EVERY_MS, checkedAt) || this.#isCopyDue(state, sheet);
  }

  async #isCopyDue({ requests, unfinished, copies }: CopiesState, sheet: Sheet): Promise<boolean> {
    if (!(await this.inventory.maySend(sheet))) return false;
    return requests > 0 || unfinished !== null || this.changes.isDueAfter(copies[0]);
  }

  async #visit(visit: Visit, sheet: Sheet, requests: number): Promise<void> {
    const state = await this.files.list(visit);
    if (!(await this.inventory.maySend(sheet))) return;
    // A broken upload takes space, and looks like the newest copy.
    const broken = state.files.filter((name) => name === state.unfinished);
    try {
      await this.files.remove(visit, broken);
      await this.files.removeParts(visit);
    } finally {
      // Storage that refuses to delete must still get new copies.
      if (await this.#isCopyDue({ ...state, requests }, sheet)) await this.files.add(visit, sheet);
    }
    const after = await this.copies.getState();
    // The key's rights or a lock may have changed since the last attempt.
    await this.files.remove(visit, [...listSurplus(after, this.clock.now()), ...after.trash.undeleted]);
    await this.files.addOpener(visit);
  }
}
