import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { SurvivalAnswer } from '@wardkeep/operator';
import {
  type CopiesByGuardian,
  type CopiesReport,
  type CopyNews,
  findSurvival,
  hasGuardian,
  isCopyCounted,
  listCopyChanges,
  MAX_REPORTED_COPIES,
  type Membership,
  parseEnvelopeOf,
  type PastReshare,
  type ReportedCopy,
  type Survival,
  SURVIVES_AFTER_MS,
  withoutRedundantCopies,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { HoldingsService } from '../../backups/retention/holdings.service.js';
import { StoredVersionRepository } from '../../backups/storage/stored-version.repository.js';
import { FirstCopiesService } from '../../federation/invites/first-copies.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { CopyReportService } from '../../replication/copy-report.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { CopyInventoryService } from '../copies/copy-inventory.service.js';
import { DownloadsService } from '../downloads.service.js';
import { CoverageService } from './coverage.service.js';

const DAY_MS = 86_400_000;
/** Covers several pulls, even in a large federation. */
export const FRESH_REPORT_MS = 10 * 60_000;
/** The storage is listed daily. Copies that could not be seen for this long no longer count. */
const UNSEEN_MS = 3 * DAY_MS;

type Reports = ReadonlyMap<number, CopiesReport>;
type GuardianView = SurvivalAnswer['guardians'][number];

/** A guardian's stored copies and download, the newest first. */
const listCopies = ({ copies, download }: CopiesReport): ReportedCopy[] =>
  [...copies, ...(download === undefined ? [] : [{ ...download, isDownload: true }])].sort((a, b) => b.at - a.at);

/** Answers, from all guardians' reports, what would survive the loss of every node. It waits for no peer. */
@Injectable()
export class SurvivalService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly versions: StoredVersionRepository,
    private readonly inventory: CopyInventoryService,
    private readonly downloads: DownloadsService,
    private readonly coverage: CoverageService,
    private readonly reports: CopyReportService,
    private readonly firstCopies: FirstCopiesService,
    private readonly holdings: HoldingsService,
  ) {}

  onModuleInit(): void {
    this.reports.reportWith(() => this.#report());
    this.holdings.dateCopiesWith(
      async () => (await this.findSurvival(await this.federation.current()))?.before ?? null,
    );
    this.firstCopies.learnFrom((membership) => this.#listNews(membership));
  }

  /** The copies that count, by guardian: verified, recently reported, and lacking no change that is 120 days old. */
  async listCountedCopies(membership: Membership, maxAgeMs?: number): Promise<CopiesByGuardian> {
    return this.#count(await this.#listReports(membership, maxAgeMs));
  }

  /** What t counted copies of one epoch would open; null if no t combine. */
  async findSurvival(membership: Membership): Promise<Survival | null> {
    return this.#findSurvival(membership, await this.#listReports(membership));
  }

  /** This node's report and its peers'. A former guardian's must be fresh, since nobody would hear of a deletion. */
  async #listReports(membership: Membership, maxAgeMs = DAY_MS): Promise<Reports> {
    const own = this.federation.ownPosition(membership).index;
    const peers = membership.members.map(({ guardian }) => guardian.index).filter((index) => index !== own);
    const current = peers.filter((index) => hasGuardian(membership.current, index));
    const former = peers.filter((index) => !current.includes(index));
    return new Map([
      [own, await this.#report()],
      ...(await this.reports.list(current, maxAgeMs)),
      ...(await this.reports.list(former, FRESH_REPORT_MS)),
    ]);
  }

  /** The answer while promise 11 is not known to hold; otherwise null, at little cost. */
  async findRisk(membership: Membership): Promise<SurvivalAnswer | null> {
    if (!(await this.#isOverdue(null))) return null;
    const survival = await this.findSurvival(membership);
    return (await this.#isOverdue(survival?.before ?? null)) ? this.answer(membership) : null;
  }

  async answer(membership: Membership): Promise<SurvivalAnswer> {
    const reports = await this.#listReports(membership);
    const {
      before = null,
      epoch = null,
      restorableBefore = null,
    } = (await this.#findSurvival(membership, reports)) ?? {};
    const guardians = [];
    for (const { index, name } of membership.current.guardians)
      guardians.push({ index, name, ...(await this.#describe(reports.get(index), membership.current.epoch)) });
    const unrestorable = await this.versions.findFirstCommit(this.db, restorableBefore);
    const reshares = await this.listReshares(membership, 0);
    return {
      hasBackups: (await this.versions.findFirstCommit(this.db, null)) !== null,
      before,
      epoch,
      restorableBefore,
      needsEmergencyTools: before !== null && unrestorable !== null && unrestorable < before,
      isAtRisk: await this.#isOverdue(before),
      leftBehind: reshares.reduce((sum, { leftBehind }) => sum + leftBehind, 0),
      needed: membership.size.recoverThreshold,
      guardians,
    };
  }

  /** The reshares after an epoch, oldest first. */
  async listReshares({ chain }: Membership, epoch: number): Promise<PastReshare[]> {
    const later = chain.filter(({ config, certificate }) => certificate !== null && config.epoch > epoch);
    const courses = later.length === 0 ? [] : await this.statements.listOnFederation(this.db, 'reshare-course');
    return later.map(({ config, certificate }) => {
      const course = courses.find(({ id }) => id === certificate?.courseId);
      const { issuedAt, afterTheft } = config.statement.body;
      const leftBehind = course === undefined ? [] : parseEnvelopeOf(course.text, 'reshare-course').body.leftBehind;
      return { at: issuedAt, isAfterTheft: afterTheft === true, leftBehind: leftBehind.length };
    });
  }

  /** The renewals that guardians have dropped in this epoch or a later one. */
  countDroppedRenewals(membership: Membership, epoch: number): Promise<number> {
    const keys = membership.chain
      .filter(({ config }) => config.epoch >= epoch)
      .flatMap(({ config }) => config.guardians.flatMap((guardian) => membership.keysOf(config, guardian)));
    return this.statements.countDroppedRenewals(this.db, keys);
  }

  async #count(reports: Reports): Promise<CopiesByGuardian> {
    const counted = new Map<number, ReportedCopy[]>();
    for (const [index, report] of reports) {
      const copies = [];
      for (const copy of listCopies(report))
        if (isCopyCounted(copy, await this.versions.findFirstCommit(this.db, copy.upTo), this.clock.now()))
          copies.push(copy);
      counted.set(index, copies);
    }
    return counted;
  }

  async #listNews(membership: Membership): Promise<CopyNews> {
    const reports = await this.#listReports(membership);
    const vouching = [...reports].flatMap(([index, { hasHadCopy }]) => (hasHadCopy === true ? index : []));
    return { counted: await this.#count(reports), vouching };
  }

  async #findSurvival({ chain }: Membership, reports: Reports): Promise<Survival | null> {
    const epochs = chain.map(({ config }) => config);
    return findSurvival(epochs, await this.#count(reports), this.clock.now());
  }

  async #describe(report: CopiesReport | undefined, epoch: number): Promise<Omit<GuardianView, 'index' | 'name'>> {
    const { download, drillDueAt = null, changedAt = null } = report ?? {};
    const copies = report === undefined ? [] : listCopies(report);
    return {
      state: report === undefined ? 'unknown' : await this.#judge(copies, epoch),
      copiedAt: copies[0]?.at ?? null,
      download: download === undefined ? null : { at: download.at, checkedAt: download.checkedAt },
      isDrillOverdue: drillDueAt !== null && drillDueAt < this.clock.now(),
      changedAt,
      changes: report === undefined ? [] : listCopyChanges(report),
    };
  }

  async #judge(copies: readonly ReportedCopy[], epoch: number): Promise<GuardianView['state']> {
    if (copies.length === 0) return 'none';
    const current = copies.filter((copy) => copy.epoch >= epoch);
    if (current.length === 0) return 'earlier';
    const dates = current.flatMap(({ upTo }) => upTo ?? []);
    if (dates.length === 0) return 'incomplete';
    return (await this.#isOverdue(Math.max(...dates))) ? 'behind' : 'current';
  }

  /** Whether a version that was saved after a date is old enough for promise 11. */
  async #isOverdue(coveredUpTo: number | null): Promise<boolean> {
    const first = await this.versions.findFirstCommit(this.db, coveredUpTo);
    return first !== null && this.clock.now() - first > SURVIVES_AFTER_MS;
  }

  async #report(): Promise<CopiesReport> {
    const { copies, areCounted, checkedAt, drillDueAt, changedAt, changes } = await this.inventory.describe();
    const isSeen = checkedAt !== null && this.clock.now() - checkedAt < UNSEEN_MS;
    const dated = withoutRedundantCopies(await this.coverage.date(areCounted && isSeen ? copies : []));
    const hadCopy = (await this.firstCopies.isVouching()) && { hasHadCopy: true as const };
    const report = { copies: dated.slice(0, MAX_REPORTED_COPIES), ...hadCopy, drillDueAt, changedAt, changes };
    const download = await this.downloads.findReported();
    // A download without a date says only why its guardian lacks a copy.
    return download === null || (download.upTo === null && dated.length > 0) ? report : { ...report, download };
  }
}
