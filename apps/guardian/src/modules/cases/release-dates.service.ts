import { Injectable } from '@nestjs/common';
import { findReleaseDate, type ReleaseDate } from '@wardkeep/operator';
import {
  type AwaitedGuardians,
  type ClaimMailResponse,
  findAwaitedGuardians,
  hasRecordGap,
  memoryOf,
} from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import type { BackupSnapshot, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { isPeerFailure } from '../peers/transport.js';

/** The longest that a page waits for peers. */
const PATIENCE_MS = 2000;
const MAX_AGE_MS = { case: 2000, inbox: 60_000 } as const;
const MAX_CLAIMS = 200;

interface Reports {
  /** On the monotonic clock. */
  readonly askedAt: number;
  readonly answered: Promise<void>;
  /** Each guardian's last answer, which outlasts an outage. */
  readonly byGuardian: Map<number, ClaimMailResponse['items']>;
}

/** Learns when the other guardians' waits end. They are asked only while an operator looks at cases. */
@Injectable()
export class ReleaseDatesService {
  readonly #reports = new Map<string, Reports>();
  /** Whether each peer had a gap in its records when it last answered, about any claim. */
  readonly #gaps = new Map<number, boolean>();

  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly claims: ClaimRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly peers: PeerClient,
  ) {}

  /** @throws ProblemError CLAIM_NOT_FOUND */
  async refreshCase(claimId: string): Promise<void> {
    const { status } = await this.claimStatus.getClaim(claimId);
    if (status === 'approved' || status === 'released')
      await this.#refresh(claimId, MAX_AGE_MS.case, AbortSignal.timeout(PATIENCE_MS));
  }

  /** Claims for which the time runs out come first at the next call. */
  async refreshInbox(): Promise<void> {
    const approved = await this.claims.list(this.db, ['approved'], { limit: MAX_CLAIMS });
    const askedAt = (claimId: string): number => this.#reports.get(claimId)?.askedAt ?? 0;
    const signal = AbortSignal.timeout(PATIENCE_MS);
    for (const claimId of approved.map((row) => row.claim_id).sort((a, b) => askedAt(a) - askedAt(b)))
      if (!signal.aborted) await this.#refresh(claimId, MAX_AGE_MS.inbox, signal);
  }

  /** @returns Null unless the backup's wait is running or over on this node. */
  find({ claim, membership }: ClaimSnapshot, { backupId, state, isClaimable }: BackupSnapshot): ReleaseDate | null {
    if (!isClaimable || (state.status !== 'waiting' && state.status !== 'releasable')) return null;
    const { guardians, size } = membership.current;
    const known = this.#reports.get(claim.claim_id)?.byGuardian;
    const peers = guardians.map(({ index }) => known?.get(index) ?? []);
    return findReleaseDate({ backupId, opensAt: state.releasableAt }, peers, size);
  }

  /** @returns Null unless every date is unknown, because guardians have yet to restart all waits. */
  findAwaited({ membership }: ClaimSnapshot): AwaitedGuardians | null {
    const gaps = new Map(this.#gaps);
    const self = this.federation.findSelf(membership.current);
    if (self !== null) gaps.set(self.index, hasRecordGap(memoryOf(membership)));
    return findAwaitedGuardians(gaps, membership.current);
  }

  async #refresh(claimId: string, maxAgeMs: number, signal: AbortSignal): Promise<void> {
    const { current } = await this.federation.current();
    const self = this.federation.findSelf(current);
    const before = this.#reports.get(claimId);
    if (self === null) return;
    if (before !== undefined && performance.now() - before.askedAt < maxAgeMs) return before.answered;
    const byGuardian: Reports['byGuardian'] = before?.byGuardian ?? new Map<number, ClaimMailResponse['items']>();
    const ask = async (index: number): Promise<void> => {
      try {
        const report = await this.peers.safeCall(index, 'claimMail', { claimId }, { signal });
        if (!report.success) return;
        byGuardian.set(index, report.data.items);
        this.#gaps.set(index, report.data.hasRecordGap === true);
      } catch (error) {
        // The date is then shown as an estimate.
        if (!isPeerFailure(error) && error !== signal.reason) throw error;
      }
    };
    const others = current.guardians.filter(({ index }) => index !== self.index);
    const answered = Promise.all(others.map(({ index }) => ask(index))).then(() => undefined);
    this.#reports.delete(claimId);
    this.#reports.set(claimId, { askedAt: performance.now(), answered, byGuardian });
    for (const oldest of [...this.#reports.keys()].slice(0, -MAX_CLAIMS)) this.#reports.delete(oldest);
    return answered;
  }
}
