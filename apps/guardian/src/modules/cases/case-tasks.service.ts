import { Injectable } from '@nestjs/common';
import { lruCache, sha256, utf8 } from '@wardkeep/crypto/internal';
import {
  type CaseGroup,
  type CaseProgress,
  type CasesQuery,
  type CasesResponse,
  type CaseTaskKind,
  isInCaseGroup,
  undecidedProgress,
} from '@wardkeep/operator';
import { cutoffOf, findForgottenAt, type Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { NonceRepository } from '../../platform/nonces/nonce.repository.js';
import type { ClaimRow } from '../claims/claim.repository.js';
import type { ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { CaseProgressService } from './case-progress.service.js';
import { type ActiveClaim, ClaimCountsRepository } from './claim-counts.repository.js';

/** How long a task is remembered as announced: twice as long as an undecided claim lives. */
const ANNOUNCED_MS = 366 * 86_400_000;
/** Bounds the memory of one {@link ClaimReader}. */
const MAX_SHARED_CLAIMS = 500;

export interface WaitingTask {
  readonly claimId: string;
  readonly kind: CaseTaskKind;
  /** The same for as long as this task waits, and different for every other task. */
  readonly key: string;
}

/** Derives each claim once for all lists of one request or background run. Never use it to decide. */
export type ClaimReader = (claimId: string, row?: ClaimRow) => Promise<ClaimSnapshot>;

/** Lists the ids of the owners' calls that wait; undefined if that failed. */
type CallSource = (read: ClaimReader) => Promise<string[] | undefined>;

interface ActiveCase extends Omit<CaseProgress, 'waitEndsAt'> {
  readonly claim: ActiveClaim;
}

/** Finds what waits for this guardian across all cases. */
@Injectable()
export class CaseTasksService {
  /** Keys that this process has seen marked. It only saves writes; the database decides. */
  #announced: ReadonlySet<string> = new Set();
  #calls: CallSource | undefined;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly counts: ClaimCountsRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly progress: CaseProgressService,
    private readonly nonces: NonceRepository,
  ) {}

  registerCalls(source: CallSource): void {
    this.#calls = source;
  }

  async listCalls(read: ClaimReader): Promise<string[] | undefined> {
    return this.#calls?.(read);
  }

  newReader(): ClaimReader {
    const derived = lruCache<string, ClaimSnapshot>(MAX_SHARED_CLAIMS);
    return async (claimId, row) => {
      const snapshot =
        derived.get(claimId) ??
        (await (row === undefined
          ? this.claimStatus.get(this.db, claimId)
          : this.claimStatus.snapshotOf(this.db, row)));
      derived.set(claimId, snapshot);
      return snapshot;
    };
  }

  /** @returns Undefined if this guardian has left the federation. */
  findOwnIndex(membership: Membership): number | undefined {
    return this.federation.findSelf(membership.current)?.index;
  }

  progressOf(snapshot: ClaimSnapshot): Promise<CaseProgress> {
    return this.progress.of(snapshot, this.findOwnIndex(snapshot.membership));
  }

  /** Returns the inbox's counts, and one page of the ids of cases with a task, newest first. */
  async overview({ before = Infinity, beforeId, limit }: CasesQuery, read: ClaimReader) {
    const active = await this.listActive(read);
    const count = (fits: (activeCase: ActiveCase) => boolean): number => active.filter(fits).length;
    const inGroup = (group: CaseGroup): number => count((activeCase) => isInCaseGroup(group, activeCase));
    const totals: Omit<CasesResponse, 'cases'> = {
      counts: await this.counts.countByStatus(this.db),
      waiting: count(({ claim, tasks }) => claim.status === 'open' && tasks.some(({ kind }) => kind === 'vote')),
      unadmitted: count(({ stage }) => stage === 'unadmitted'),
      groups: {
        todo: inGroup('todo'),
        others: inGroup('others'),
        waiting: inGroup('waiting'),
        ready: inGroup('ready'),
        vetoed: inGroup('vetoed'),
      },
    };
    const todo = active
      .flatMap(({ claim, tasks }) => (tasks.length === 0 ? [] : [claim]))
      .filter(({ opened_at: at, claim_id: id }) => at < before || (at === before && id < (beforeId ?? '')))
      .sort((a, b) => b.opened_at - a.opened_at || (a.claim_id < b.claim_id ? 1 : -1));
    return { totals, todo: todo.slice(0, limit).map(({ claim_id: id }) => id) };
  }

  /** The ids of the claims that can still change, and that any guardian has admitted or approved. */
  async listAdmitted(): Promise<string[]> {
    const active = await this.counts.listActive(this.db, [], [''], this.clock.now());
    return active.filter(({ admitted_at: admittedAt }) => admittedAt !== null).map(({ claim_id: id }) => id);
  }

  async listWaiting(read = this.newReader()): Promise<readonly WaitingTask[]> {
    const membership = await this.federation.find();
    // Guardians have to sign again after a cutoff, so every task after it is a new one.
    const since = membership === null ? '' : occasionOf(membership);
    return (await this.listActive(read)).flatMap(({ claim: { claim_id: claimId }, tasks }) =>
      tasks.map(({ kind, occasion }) => ({ claimId, kind, key: [claimId, since, kind, occasion].join('/') })),
    );
  }

  /**
   * Calls `notify` once if any task is new, in the transaction that marks the tasks as announced. Neither a restart nor
   * another process announces a task again.
   *
   * @returns Every task that waits.
   */
  async announce(
    notify: (tx: Tx, newKinds: readonly CaseTaskKind[]) => Promise<void>,
    read = this.newReader(),
  ): Promise<readonly WaitingTask[]> {
    const tasks = await this.listWaiting(read);
    const unknown = tasks.filter(({ key }) => !this.#announced.has(key));
    const until = this.clock.now() + ANNOUNCED_MS;
    if (unknown.length > 0) {
      await this.db.write(async (tx) => {
        const newKinds: CaseTaskKind[] = [];
        for (const { key, kind } of unknown)
          if (await this.nonces.useWithin(tx, 'case-task', sha256(utf8(key)), until)) newKinds.push(kind);
        if (newKinds.length > 0) await notify(tx, newKinds);
      });
    }
    this.#announced = new Set(tasks.map(({ key }) => key));
    return tasks;
  }

  /** Anyone can open claims, so only those on which a guardian has acted cost more than their share of one query. */
  private async listActive(read: ClaimReader): Promise<ActiveCase[]> {
    const membership = await this.federation.find();
    if (membership === null) return [];
    const self = this.federation.findSelf(membership.current);
    const keys = self === null ? [] : membership.keysOf(membership.current, self);
    const allKeys = membership.chain.flatMap(({ config }) =>
      config.guardians.flatMap((each) => membership.keysOf(config, each)),
    );
    const now = this.clock.now();
    const cases: ActiveCase[] = [];
    for (const claim of await this.counts.listActive(this.db, keys, allKeys, now)) {
      if (needsEvaluation(claim)) {
        cases.push({ claim, ...(await this.progressOf(await read(claim.claim_id))) });
      } else if (now <= claim.expires_at) {
        const progress = undecidedProgress({
          kind: claim.kind,
          isAdmitted: claim.admitted_at !== null,
          isVetoed: claim.status === 'vetoed',
          mayVote: self !== null && claim.own_votes === 0,
        });
        cases.push({ claim, ...progress, hasVeto: claim.vetoes > 0 });
      }
    }
    return cases;
  }
}

function occasionOf(membership: Membership): string {
  const { epoch, at } = cutoffOf(membership.current, membership.chain, findForgottenAt(membership));
  return [epoch === 1 ? 0 : epoch, ...(at === 0 ? [] : [at])].join('/');
}

function needsEvaluation({ status, admitted_at: admittedAt, vetoes, overrides, votes, pauses }: ActiveClaim): boolean {
  if (status === 'approved' || status === 'released' || overrides > 0 || pauses > 0) return true;
  // A veto may have lapsed or, for heirs, not show in the stored status. A vote may be a rejection.
  return admittedAt !== null && vetoes + votes > 0;
}
