import { Injectable } from '@nestjs/common';
import { encodeHex, sha256, utf8 } from '@wardkeep/crypto/internal';
import type { DeleteNewerFilesRequest, NewerFilesView } from '@wardkeep/operator';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { codeOf } from '../../../platform/system-fault.js';
import { FederationService } from '../../membership/federation.service.js';
import { MemoryRepository } from '../../membership/memory.repository.js';
import { CopiesWorker } from '../copies/copies.worker.js';
import { CopyInventoryService } from '../copies/copy-inventory.service.js';
import { LineageService } from '../lineage.service.js';
import { LISTING_MS, ScheduledFilesService } from '../scheduled-files.service.js';
import { ShareScheduleWorker } from '../share-schedule.worker.js';
import { OldDatabasesService } from './old-databases.service.js';
import { survivalProblem } from './survival-problems.js';

/** Shows the files and databases that may be newer than the restored file, and deletes them on an admin's word. */
@Injectable()
export class NewerFilesService {
  #listing: { key: string; at: number; paths: readonly string[] } | undefined;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly audit: AuditRepository,
    private readonly federation: FederationService,
    private readonly memory: MemoryRepository,
    private readonly lineage: LineageService,
    private readonly schedule: ShareScheduleWorker,
    private readonly scheduled: ScheduledFilesService,
    private readonly inventory: CopyInventoryService,
    private readonly copies: CopiesWorker,
    private readonly databases: OldDatabasesService,
  ) {}

  /** A machine that was replaced shows only the folders of its own restores, because it would list its successor's files. */
  async show(): Promise<NewerFilesView | null> {
    const isSuccessor = !this.federation.isSuperseded && (await this.lineage.hasFormerMachine());
    const local = isSuccessor ? await this.#listLocal() : [];
    const remote = isSuccessor ? await this.inventory.listNewer() : [];
    const databases = await this.databases.list(isSuccessor);
    if (local.length + remote.length + databases.length === 0) return null;
    const listId = encodeHex(sha256(utf8(JSON.stringify([local, remote, databases]))).subarray(0, 6));
    return { listId, restoredFileAt: await this.memory.findFileDate(), local, remote, databases };
  }

  /**
   * Consent is not stored. After a failure, the admin reviews the remaining files and consents again.
   *
   * @throws ProblemError NEWER_FILES_CHANGED, OLD_FILES_REMAIN, and the storage's errors.
   */
  async delete(operator: OperatorCaller, { listId }: DeleteNewerFilesRequest): Promise<void> {
    this.#listing = undefined;
    this.databases.forget();
    const shown = await this.show();
    if (shown === null) return;
    if (shown.listId !== listId)
      throw survivalProblem('NEWER_FILES_CHANGED', 'the consent is for another list of files: review them again');
    const { local, remote, databases } = shown;
    const names = [...local, ...remote, ...databases.map(({ name }) => name)].join(', ');
    await this.db.write((tx) => this.audit.record(tx, operator, 'node.delete-newer-files', names));
    for (const database of databases) await this.databases.delete(database);
    if (remote.length > 0) await this.copies.deleteNewer(remote);
    try {
      await this.scheduled.delete(local, { hasConsent: true });
    } catch (error) {
      throw survivalProblem(
        'OLD_FILES_REMAIN',
        `cannot delete a scheduled share file (${codeOf(error)}): check its folder`,
      );
    } finally {
      this.#listing = undefined;
    }
  }

  async #listLocal(): Promise<readonly string[]> {
    const membership = await this.federation.find();
    if (membership === null) return [];
    const folder = (await this.schedule.describe()).schedule?.folder;
    const [key, at] = [[folder, ...(await this.scheduled.listWritten())].join(), this.clock.now()];
    if (this.#listing?.key === key && Math.abs(at - this.#listing.at) < LISTING_MS) return this.#listing.paths;
    const paths = await this.scheduled.listNewer(membership, folder);
    this.#listing = { key, at, paths };
    return paths;
  }
}
