import { Inject, Injectable } from '@nestjs/common';
import type { AfterRestoreResponse } from '@wardkeep/operator';
import {
  earliest,
  endedStandstills,
  findInheritedRestarts,
  type GuardianIndex,
  hasRecordGap,
  latest,
  type Memory,
  parseGuardianIndex,
  withRestarts,
} from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { RollbackService } from '../../platform/rollback/rollback.service.js';
import { claimProblem } from '../claims/claim-problems.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimSettlementService } from '../claims/status/claim-settlement.service.js';
import { OwnerNotificationRepository } from '../inheritance/owner-notification.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { MembershipRepository } from '../membership/membership.repository.js';
import { declarationsOf, leavesDoubt, MemoryRepository, type StoredMemory } from '../membership/memory.repository.js';
import { AgreedClockService } from '../peers/agreed-clock.service.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { isPeerFailure } from '../peers/transport.js';
import { RecordTransferService } from './record-transfer.service.js';
import type { Witnesses } from './report.client.js';

const TIMEOUT_MS = 5000;

/**
 * After any guardian's restore by declaration, finds out whether the federation has forgotten anything, and pauses this
 * node or restarts its waits (docs/protocol/membership.md). A federation without a declaration makes no request.
 */
@Injectable()
export class MemoryService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly agreedClock: AgreedClockService,
    private readonly rollback: RollbackService,
    private readonly federation: FederationService,
    private readonly memberships: MembershipRepository,
    private readonly memories: MemoryRepository,
    private readonly readiness: ReadinessGuardService,
    private readonly peers: PeerClient,
    private readonly status: PeerStatusService,
    private readonly transfer: RecordTransferService,
    private readonly warnings: OwnerNotificationRepository,
    private readonly claims: ClaimRepository,
    private readonly settlement: ClaimSettlementService,
    private readonly audit: AuditRepository,
    @Inject(LOG) private readonly log: Log,
  ) {}

  async describe(): Promise<Pick<AfterRestoreResponse, 'paused' | 'restartedAt'>> {
    const { knownUntil, restarts } = await this.memories.get();
    const guardians = (await this.federation.find())?.current.guardians ?? [];
    const silent = guardians.map(({ index }) => index).filter((index) => this.status.isUnreachable(index));
    return { paused: knownUntil === null ? null : { knownUntil, silent }, restartedAt: latest(...restarts) };
  }

  /** What this node tells its peers. It vouches for nothing while it is still fetching its own records. */
  async report(): Promise<Memory> {
    const isBehind = this.rollback.isRolledBack || this.federation.lacksParts || this.federation.isSuperseded;
    const { knownUntil, restarts, standstills } = await this.memories.get();
    return { knownUntil: knownUntil ?? (isBehind ? await this.#fileDate() : null), restarts, standstills };
  }

  /** Call it before a restored node acts. Those who acknowledged it may have declared, and forgotten as much. */
  async pauseAfterRestore(): Promise<void> {
    if (await this.#isInDoubt()) await this.#pause(await this.#fileDate());
  }

  /** Call it before entering an epoch, in which other guardians and thresholds could not show the gap. */
  async carryOver(witnesses: Witnesses): Promise<void> {
    const gaps = await this.settle(witnesses);
    if (gaps !== null) await this.#pause(earliest(...gaps) ?? (await this.#fileDate()));
  }

  /**
   * Fetches the records of q guardians without a gap, and takes over their restarts.
   *
   * @returns Null if no doubt remains; otherwise the starts of the gaps that guardians have reported.
   */
  async settle(witnesses: Witnesses): Promise<number[] | null> {
    if (!(await this.#isInDoubt())) return null;
    const { size } = witnesses.config;
    const declarations = declarationsOf(await this.federation.current());
    const reports = await this.#collect(witnesses);
    const gaps = [...reports.values()].flatMap(({ knownUntil }) => knownUntil ?? []);
    if (findInheritedRestarts(reports, size) === null) return this.#stayInDoubt(gaps);
    // The records are fetched after the reports, because a guardian may have closed its own gap only just now.
    const whole = [...reports].filter(([, memory]) => !hasRecordGap(memory));
    const fetched = await this.transfer.fetchFrom({ ...witnesses, awaited: whole.map(([index]) => index) });
    const restarts = findInheritedRestarts(new Map(whole.filter(([index]) => fetched.has(index))), size);
    if (restarts === null) return this.#stayInDoubt(gaps);
    const others = whole.map(([, memory]) => memory);
    await this.#update((tx, stored) => {
      const standstills = endedStandstills(stored, others, size, this.clock.now());
      return this.#resume(tx, { ...stored, declarations, standstills }, restarts);
    });
    await this.#settleClaims();
    return null;
  }

  /**
   * Gives up on what is missing. It does nothing unless the node is paused, so it can be repeated.
   *
   * @throws ProblemError NOT_ACTING, and as `ReadinessGuardService.ensureInformed`.
   */
  async restartAllWaits(operator: OperatorCaller): Promise<void> {
    await this.readiness.ensureInformed();
    const membership = await this.federation.current();
    await this.settle({ config: membership.current });
    // A clock that is behind would shorten every wait.
    const now = await this.agreedClock.confirm();
    if (now === null) throw claimProblem('NOT_ACTING', 'too few guardians have confirmed the clock of this node');
    await this.#update(async (tx, stored) => {
      if (!hasRecordGap(stored)) return stored;
      await this.audit.record(tx, operator, 'node.start-afresh', '');
      const standstills = endedStandstills(stored, [], membership.size, now);
      return this.#resume(tx, { ...stored, declarations: declarationsOf(membership), standstills }, [now]);
    });
    await this.#settleClaims();
  }

  async #isInDoubt(): Promise<boolean> {
    return this.memories.isInDoubt(await this.federation.current());
  }

  /** A database that was rolled back has no date, but is no older than its config. */
  async #fileDate(): Promise<number> {
    const { current } = await this.federation.current();
    return latest(current.statement.body.issuedAt, await this.memories.findFileDate());
  }

  #pause(knownUntil: number): Promise<void> {
    return this.#update((_, stored) =>
      Promise.resolve({ ...this.#standingStill(stored), knownUntil: stored.knownUntil ?? knownUntil }),
    );
  }

  async #stayInDoubt(gaps: number[]): Promise<number[]> {
    const declared = declarationsOf(await this.federation.current());
    // An operator may have restarted all waits while the peers were being asked.
    await this.#update((_, stored) =>
      Promise.resolve(leavesDoubt(stored, declared) ? this.#standingStill(stored) : stored),
    );
    return gaps;
  }

  #standingStill(stored: StoredMemory): StoredMemory {
    const { standstills } = stored;
    if (standstills.at(-1)?.to === null) return stored;
    return { ...stored, standstills: [...standstills, { from: this.clock.now(), to: null }] };
  }

  /** Stores what a restart has done to the claims' approvals and dates, and tells their claimants. */
  async #settleClaims(): Promise<void> {
    if ((await this.memories.get()).restarts.length === 0) return;
    for (const claimId of await this.claims.listAllUnended(this.db, this.clock.now()))
      await this.db.write((tx) => this.settlement.settle(tx, claimId));
  }

  async #resume(tx: Tx, stored: StoredMemory, added: readonly number[]): Promise<StoredMemory> {
    const memory = withRestarts(stored, added, this.clock.now());
    const at = latest(...memory.restarts);
    if (at === null || stored.restarts.includes(at)) return { ...stored, ...memory };
    await this.warnings.forgetBefore(tx, at);
    const { knownUntil } = stored;
    return { ...stored, ...memory, ...(knownUntil !== null && knownUntil < at && { notice: { at, knownUntil } }) };
  }

  async #update(change: (tx: Tx, stored: StoredMemory) => Promise<StoredMemory>): Promise<void> {
    await this.db.write(async (tx) => {
      const stored = await this.memories.get(tx);
      const changed = await change(tx, stored);
      if (JSON.stringify(changed) === JSON.stringify(stored)) return;
      await this.memories.save(tx, changed);
      const { knownUntil, restarts } = changed;
      await this.memberships.mark(tx, ['memory', this.clock.now(), knownUntil, ...restarts].join('/'));
      const message = hasRecordGap(changed) ? 'releases are paused: records may be missing' : 'records have no gap';
      tx.afterCommit(() => this.log.info({ knownUntil, restarts }, message));
    });
    await this.federation.refreshIfChanged();
  }

  async #collect({ config, signal }: Witnesses): Promise<Map<GuardianIndex, Memory>> {
    const own = this.federation.findSelf(config)?.index;
    const stored = await this.memories.get();
    const reports = new Map<GuardianIndex, Memory>();
    await Promise.all(
      config.guardians.map(async ({ index }) => {
        const report = index === own ? await this.#ownReport(config, stored) : await this.#ask(index, signal);
        if (report !== null) reports.set(parseGuardianIndex(index), report);
      }),
    );
    return reports;
  }

  /** A guardian that missed its reshare is a witness of the old epoch, but not yet of the new one. */
  async #ownReport({ id }: Witnesses['config'], stored: Memory): Promise<Memory> {
    return id === (await this.federation.current()).current.id ? this.report() : stored;
  }

  async #ask(index: number, signal?: AbortSignal): Promise<Memory | null> {
    try {
      return (await this.peers.safeCall(index, 'memory', {}, { signal, timeoutMs: TIMEOUT_MS })).data ?? null;
    } catch (error) {
      if (!isPeerFailure(error)) throw error;
      signal?.throwIfAborted();
      return null;
    }
  }
}
