import { Injectable } from '@nestjs/common';
import type { CopyBuildingRequest, CopyDoubt, CopyProblem, FailedDrillRequest } from '@wardkeep/operator';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { copiesProblem } from './copies-problems.js';
import { CopiesRepository, saveSheet } from './copies.repository.js';
import { CopiesWorker } from './copies.worker.js';
import { DestinationService, isLocal } from './destination.service.js';
import { withDoubt, withMissing, withoutLost } from './evidence.js';

/** Records what a drill shows about the stored copies, and what only their guardian knows. */
@Injectable()
export class CopyEvidenceService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly audit: AuditRepository,
    private readonly copies: CopiesRepository,
    private readonly destinations: DestinationService,
    private readonly worker: CopiesWorker,
  ) {}

  /**
   * The guardian has signed in to her storage, and her sheet has opened a copy. That answers every doubt.
   *
   * @throws ProblemError COPIES_NOT_SET_UP, SHEET_NOT_CURRENT.
   */
  async recordDrill(operator: OperatorCaller, recipient: string): Promise<void> {
    await this.db.write(async (tx) => {
      const sheet = await this.copies.getSheet(tx);
      if (sheet.recipient !== recipient)
        throw copiesProblem('SHEET_NOT_CURRENT', 'this node encrypts its copies for another rescue sheet');
      await saveSheet(tx, { ...sheet, drilledAt: this.clock.now() });
      await this.copies.update(tx, () => ({ doubts: [] }));
      await this.audit.record(tx, operator, 'node.drill', '');
    });
  }

  /**
   * Another sheet says nothing against the file. But it is the paper that the guardian would fetch after a fire.
   *
   * @throws ProblemError COPIES_NOT_SET_UP.
   */
  async recordFailedDrill(operator: OperatorCaller, failure: FailedDrillRequest): Promise<void> {
    const { recipient } = await this.copies.getSheet();
    if (failure.reason === 'unopened' && failure.recipient === recipient)
      return this.recordBadCopy(operator, failure.name, 'unopened');
    const reason = failure.reason === 'unopened' ? 'wrong-sheet' : failure.reason;
    await this.db.write((tx) => this.#doubt(tx, operator, reason));
  }

  /**
   * A copy was missing, short or altered in a drill, which casts doubt on the others. The node sends a new one to try.
   * A copy that stopped counting during the drill shows nothing.
   *
   * @param fault - A copy that the sheet did not open never counts again, although listings show it.
   */
  async recordBadCopy(operator: OperatorCaller, name: string, fault: 'missing' | 'unopened'): Promise<void> {
    const drop = fault === 'missing' ? withMissing : withoutLost;
    await this.db.write(async (tx) => {
      const { copies } = await this.copies.getState(tx);
      if (!copies.some((copy) => copy.name === name)) return;
      await this.copies.update(tx, (state) => drop(state, [name], this.clock.now()));
      await this.#doubt(tx, operator, 'unopened');
    });
    await this.worker.requestCopy();
  }

  /** The node could not ask the storage in a drill. The copies may be intact, but they are not known to be working. */
  async recordProblem(revision: number, code: CopyProblem): Promise<void> {
    await this.db.write((tx) =>
      this.copies.update(tx, (state) => {
        const problem = { code, at: this.clock.now(), failures: state.problem?.failures ?? 1 };
        return state.revision === revision ? { problem } : {};
      }),
    );
  }

  /** @throws ProblemError STORAGE_NOT_A_FOLDER unless copies go to that folder of this machine. */
  async setBuilding(operator: OperatorCaller, { path, isInAnotherBuilding }: CopyBuildingRequest): Promise<void> {
    const destination = await this.destinations.find();
    const isFolder = destination !== null && 'path' in destination && destination.path === path;
    const storageId = isFolder && (await isLocal(destination)) ? await this.destinations.idOf(destination) : null;
    await this.db.write(async (tx) => {
      if (storageId === null || storageId !== (await this.copies.getState(tx)).storageId)
        throw copiesProblem('STORAGE_NOT_A_FOLDER', 'path must be the local folder to which this node sends copies');
      const building = isInAnotherBuilding ? 'other' : 'same';
      await this.copies.update(tx, () => ({ building }));
      await this.audit.record(tx, operator, 'node.storage-building', `${path}: ${building} building`);
    });
  }

  /** @param at - Of the report that the admin saw. A later one stays. */
  async acknowledgeVanished(operator: OperatorCaller, at: number): Promise<void> {
    await this.db.write(async (tx) => {
      const { vanished } = await this.copies.getState(tx);
      if (vanished?.at !== at) return;
      await this.copies.update(tx, ({ missing }) => ({
        vanished: null,
        missing: missing.map(({ copy }) => ({ copy, isReported: false })),
      }));
      await this.audit.record(tx, operator, 'node.vanished-copies-seen', String(vanished.count));
    });
  }

  async #doubt(tx: Tx, operator: OperatorCaller, reason: CopyDoubt): Promise<void> {
    await this.copies.update(tx, (state) => withDoubt(state, reason, this.clock.now()));
    await this.audit.record(tx, operator, 'node.drill-failed', reason);
  }
}
