import { Inject, Injectable } from '@nestjs/common';
import {
  isMissingAt,
  type Membership,
  parseGuardianIndex,
  RangeDigests,
  type ReportedCopy,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Reads } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { SerialQueue } from '../../../platform/tasks/serial-queue.js';
import { DamageMarkService } from '../../backups/storage/damage-mark.service.js';
import { StoredVersionRepository } from '../../backups/storage/stored-version.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { HolderCensusService } from '../../repair/holder-census.service.js';
import { InventoryService } from '../../repair/inventory.service.js';

/** A set of intact versions, by the root of its range digests. */
const Holdings = z.object({ epoch: z.int(), root: z.string() });
type Holdings = z.infer<typeof Holdings>;
const Mark = Holdings.extend({ from: z.int().nullable() });
/** The sets that this node has held, newest first, each with the last time at which it lacked no version. */
const Ledger = z.array(Holdings.extend({ upTo: z.int().nullable(), comparedAt: z.int(), damaged: z.int() }));
type Ledger = z.infer<typeof Ledger>;

interface MarkedCopy {
  readonly epoch: number;
  readonly at: number;
  readonly mark: string | null;
}

/** The newest entries stay even without a copy, because theirs may be on its way. */
const SPARE_ENTRIES = 8;
const MAX_LEFT_BEHIND = 100_000;

const isSame = (a: Holdings, b: Holdings | null): boolean => a.epoch === b?.epoch && a.root === b.root;

/** Null also if a reshare ended between the mark and the snapshot. */
function findMark({ epoch, mark }: MarkedCopy): z.infer<typeof Mark> | null {
  const parsed = mark === null ? null : Mark.parse(JSON.parse(mark));
  return parsed?.epoch === epoch ? parsed : null;
}

/**
 * Dates copies by what they hold, not by when they were made. A copy is marked with this node's set of versions, and
 * each comparison in which peers hold nothing beyond that set moves the copy's date forward.
 */
@Injectable()
export class CoverageService {
  readonly #queue = new SerialQueue();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly versions: StoredVersionRepository,
    private readonly marks: DamageMarkService,
    private readonly inventory: InventoryService,
    private readonly census: HolderCensusService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /**
   * Compares holdings with the peers. Call it just before a snapshot, and store the result with the copy.
   *
   * @returns Null if this node has no shares of the current epoch, or after an error: an undated copy is better than none.
   */
  async mark(signal?: AbortSignal): Promise<string | null> {
    try {
      return await this.#queue.run(() => this.#mark(signal));
    } catch (error) {
      signal?.throwIfAborted();
      this.log.error({ err: error }, 'cannot compare holdings to date a copy');
      return null;
    }
  }

  /** The dates that some copies cover, as of the last comparison. */
  async date(copies: readonly MarkedCopy[]): Promise<ReportedCopy[]> {
    const ledger = copies.length === 0 ? [] : await this.#read();
    return copies.map((copy) => {
      const mark = findMark(copy);
      const upTo = ledger.find((each) => isSame(each, mark))?.upTo ?? null;
      return { epoch: copy.epoch, at: copy.at, from: mark?.from ?? null, upTo };
    });
  }

  /** `damaged` counts the versions that had a damage mark then. */
  async findLastComparison(epoch: number): Promise<{ at: number; isComplete: boolean; damaged: number } | null> {
    const last = (await this.#read()).find((each) => each.epoch === epoch);
    if (last === undefined) return null;
    return { at: last.comparedAt, isComplete: last.upTo === last.comparedAt, damaged: last.damaged };
  }

  /** Forgets the dates of copies that no longer exist. */
  async keepOnly(copies: readonly MarkedCopy[]): Promise<void> {
    const marks = copies.map(findMark);
    const isKept = (each: Holdings, at: number): boolean =>
      at < SPARE_ENTRIES || marks.some((mark) => isSame(each, mark));
    if (!(await this.#read()).every(isKept)) await this.#update((ledger) => ledger.filter(isKept));
  }

  async #mark(signal?: AbortSignal): Promise<string | null> {
    const membership = await this.federation.find();
    if (membership === null || this.federation.findSelf(membership.current) === null) return null;
    if (this.federation.lacksParts) return null;
    const { epoch } = membership.current;
    const comparedAt = this.clock.now();
    const { backups: damaged } = await this.marks.countAll();
    const outcome = await this.#compare(membership, signal);
    // Read after the comparison, which has counted any version that arrived while it ran.
    const holdings = { epoch, root: (await this.inventory.digestVersions(epoch)).digests.root() };
    const gap = await this.versions.findLastGap(this.db, epoch);
    if ((await this.federation.current()).current.epoch !== epoch) return null;
    await this.#update((ledger) => {
      // Nobody knows since when the damage exists, so any copy of this epoch may have it.
      const known = ledger.map((each) =>
        outcome === 'damaged' && each.epoch === epoch ? { ...each, upTo: null } : each,
      );
      const upTo = outcome === 'complete' ? comparedAt : (known.find((each) => each.epoch === epoch)?.upTo ?? null);
      return [{ ...holdings, upTo, comparedAt, damaged }, ...known.filter((each) => !isSame(each, holdings))];
    });
    return JSON.stringify({ ...holdings, from: gap === null ? null : Math.min(gap, comparedAt) });
  }

  async #compare(membership: Membership, signal?: AbortSignal): Promise<'complete' | 'incomplete' | 'damaged'> {
    const { current, size } = membership;
    const self = parseGuardianIndex(this.federation.self(membership).index);
    const leftBehind = new Set(await this.versions.pageIds(this.db, ['quarantined'], '', MAX_LEFT_BEHIND));
    const { versions, summaries, unknown } = await this.census.collect(current, new RangeDigests().root(), signal);
    const found = { isMissing: false, isDamaged: false };
    await this.census.count(membership, versions, summaries, unknown, signal, (reports) => {
      if (!isMissingAt(self, size, reports)) return;
      if (leftBehind.has(reports.manifestId) && reports.holders.length === 0) return;
      found.isMissing = true;
      found.isDamaged ||= reports.isLiveHere;
    });
    if (found.isDamaged) return 'damaged';
    // q guardians accept each commit, so any q include one that knows of it.
    const witnesses = [self, ...summaries.keys()].filter((index) => !unknown.has(index));
    return found.isMissing || !size.hasApprovalQuorum(witnesses) ? 'incomplete' : 'complete';
  }

  async #read(reader: Reads = this.db): Promise<Ledger> {
    return Ledger.parse(JSON.parse((await this.settings.find('health/coverage', reader)) ?? '[]'));
  }

  #update(change: (ledger: Ledger) => Ledger): Promise<void> {
    return this.db.write(async (tx) => {
      await this.settings.save(tx, 'health/coverage', JSON.stringify(change(await this.#read(tx))));
    });
  }
}
