import { Inject, Injectable } from '@nestjs/common';
import type { DeleteOldFilesRequest, OldFilesView, SurvivalResponse, TrashView } from '@wardkeep/operator';
import {
  isDeletionRisky,
  type Membership,
  type OldFilesPlan,
  planLeaving,
  planOldFiles,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { codeOf } from '../../../platform/system-fault.js';
import { FederationService } from '../../membership/federation.service.js';
import { CopiesWorker } from '../copies/copies.worker.js';
import { CopyInventoryService } from '../copies/copy-inventory.service.js';
import { LISTING_MS, type OldFile, ScheduledFilesService } from '../scheduled-files.service.js';
import { ShareScheduleWorker } from '../share-schedule.worker.js';
import { survivalProblem } from './survival-problems.js';
import { FRESH_REPORT_MS, SurvivalService } from './survival.service.js';

interface Found {
  readonly membership: Membership;
  readonly local: readonly OldFile[];
  readonly remote: readonly string[];
  /** Those of `remote` that the storage only hid when the node deleted them. */
  readonly undeleted: readonly string[];
  readonly plan: OldFilesPlan;
}

/** Deletes this guardian's share files of earlier epochs, which would otherwise open that time's backups for ever. */
@Injectable()
export class OldFilesService {
  #listing: { key: string; at: number; files: readonly OldFile[] } | undefined;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly audit: AuditRepository,
    private readonly keystore: Keystore,
    private readonly federation: FederationService,
    private readonly survival: SurvivalService,
    private readonly schedule: ShareScheduleWorker,
    private readonly scheduled: ScheduledFilesService,
    private readonly inventory: CopyInventoryService,
    private readonly copies: CopiesWorker,
    @Inject(LOG) private readonly log: Log,
  ) {}

  async show(): Promise<OldFilesView | null> {
    const found = await this.#find();
    if (found === null) return null;
    const { epoch, guardians } = found.membership.current;
    const { isAutomatic: _isAutomatic, waitingFor, ...plan } = found.plan;
    const names = guardians.filter(({ index }) => waitingFor.includes(index)).map(({ name }) => name);
    return { ...plan, epoch, local: found.local.map(({ path }) => path), remote: found.remote, waitingFor: names };
  }

  showTrash(): Promise<TrashView | null> {
    return this.copies.findTrash();
  }

  async showLeaving(hasFiles: boolean): Promise<SurvivalResponse['leaving']> {
    const membership = await this.#findMembership();
    if (membership === null) return null;
    const { epoch } = this.federation.ownPosition(membership);
    const [leftIn] = await this.survival.listReshares(membership, epoch);
    if (leftIn === undefined) return null;
    return planLeaving(leftIn, { hasKeys: this.keystore.opensEpoch(epoch), hasFiles, now: this.clock.now() });
  }

  /** Deletes the files that need nobody's consent. `CopiesWorker` tries the undeleted ones again daily. */
  async deleteReplaced(): Promise<void> {
    const found = await this.#find(FRESH_REPORT_MS);
    if (found?.plan.isAutomatic !== true) return;
    const local = found.local.filter(({ isRecorded }) => isRecorded);
    await this.#delete({ ...found, local, remote: found.remote.filter((name) => !found.undeleted.includes(name)) });
  }

  /**
   * Deletes them all. After a failure, a repeated request deletes the rest.
   *
   * @throws ProblemError OLD_FILES_NEEDED, OLD_FILES_REMAIN, and the storage's errors.
   */
  async delete(operator: OperatorCaller, { epoch, acceptsRisk }: DeleteOldFilesRequest): Promise<void> {
    this.#listing = undefined;
    const found = await this.#find();
    if (found === null) return;
    if (epoch !== found.membership.current.epoch)
      throw survivalProblem(
        'OLD_FILES_NEEDED',
        `epoch ${String(epoch)} is not the current one: review the files again`,
      );
    const isRisky = isDeletionRisky(found.plan);
    if (isRisky && !acceptsRisk)
      throw survivalProblem('OLD_FILES_NEEDED', 'newer copies do not replace these files: wait, or accept the risk');
    const detail = `before epoch ${String(epoch)}${isRisky ? ', risk accepted' : ''}`;
    await this.db.write((tx) => this.audit.record(tx, operator, 'node.delete-old-files', detail));
    await this.#delete(found);
  }

  async #delete({ membership, local, remote }: Found): Promise<void> {
    if (local.length + remote.length === 0) return;
    try {
      await this.scheduled.delete(local.map(({ path }) => path));
    } catch (error) {
      this.log.error({ err: error }, 'cannot delete an old share file');
      throw survivalProblem(
        'OLD_FILES_REMAIN',
        `cannot delete a scheduled share file (${codeOf(error)}): check its folder`,
      );
    } finally {
      this.#listing = undefined;
      if (remote.length > 0) await this.copies.deleteBefore(membership.current.epoch);
    }
    this.log.info({ local: local.length, remote: remote.length }, 'removed share files of earlier epochs');
  }

  /** A machine that was replaced, or has outdated keys, leaves the files to its successor. */
  async #findMembership(): Promise<Membership | null> {
    const membership = await this.federation.find();
    if (membership === null || membership.chain.length === 1 || this.federation.isSuperseded) return null;
    return this.federation.findOutdatedEpoch(membership) === null ? membership : null;
  }

  async #find(maxAgeMs?: number): Promise<Found | null> {
    const membership = await this.#findMembership();
    if (membership === null) return null;
    const { current } = membership;
    const local = await this.#listLocal(membership);
    const remote = await this.inventory.listBefore(current.epoch);
    if (local.length + remote.length === 0) return null;
    const oldestEpoch = await this.#findOldestEpoch(membership, local);
    const undeleted = ((await this.showTrash())?.undeleted ?? []).filter((name) => remote.includes(name));
    const plan = planOldFiles({
      current,
      reported: await this.survival.listCountedCopies(membership, maxAgeMs),
      reshares: await this.survival.listReshares(membership, oldestEpoch),
      droppedRenewals: await this.survival.countDroppedRenewals(membership, oldestEpoch),
      // Neither kind goes without an admin.
      hasUnrecorded: local.some(({ isRecorded }) => !isRecorded) || undeleted.length > 0,
      now: this.clock.now(),
    });
    return { membership, local, remote, undeleted, plan };
  }

  async #findOldestEpoch({ chain, current }: Membership, local: readonly OldFile[]): Promise<number> {
    for (const { epoch } of chain.map(({ config }) => config)) {
      if (local.some((file) => file.epoch <= epoch)) return epoch;
      if ((await this.inventory.listBefore(epoch + 1)).length > 0) return epoch;
    }
    return current.epoch;
  }

  async #listLocal(membership: Membership): Promise<readonly OldFile[]> {
    const folder = (await this.schedule.describe()).schedule?.folder;
    const [key, at] = [[membership.current.id, folder].join(), this.clock.now()];
    if (this.#listing?.key === key && Math.abs(at - this.#listing.at) < LISTING_MS) return this.#listing.files;
    const { files, unreadable } = await this.scheduled.listOld(membership, folder);
    if (unreadable.length > 0) this.log.warn({ folders: unreadable }, 'cannot look for old share files');
    this.#listing = { key, at, files };
    return files;
  }
}
