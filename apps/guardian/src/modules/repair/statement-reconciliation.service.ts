import { Inject, Injectable } from '@nestjs/common';
import type { GuardianIndex, Membership, RangeDigests, SummaryResponse } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';
import { PeerRepository } from '../peers/peer.repository.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { StatementIntakeService } from '../replication/statement-intake.service.js';
import { HealthClient } from './health.client.js';
import { HealthStateRepository, type Stored } from './health-state.repository.js';
import { InventoryService, type OwnStatements } from './inventory.service.js';

/** Limit per peer and comparison. The next comparison resumes where this one stopped. */
const MAX_REQUESTS = 1000;
const LOOKUPS_AT_ONCE = 500;

/** This node's statement digests and its cursor into each peer's log. */
interface Reconciliation {
  readonly own: OwnStatements;
  readonly cursors: Stored<'statement-cursors'>;
}

/**
 * Fetches shared statements that replication skipped. Only the part of a peer's log below the pull cursor is searched.
 * A second cursor ensures that a statement this node rejects is fetched once, not daily. Erased statements keep their
 * ids, so they are never fetched.
 */
@Injectable()
export class StatementReconciliationService {
  constructor(
    private readonly db: Database,
    private readonly state: HealthStateRepository,
    private readonly inventory: InventoryService,
    private readonly client: HealthClient,
    private readonly peers: PeerRepository,
    private readonly statements: StatementRepository,
    private readonly intake: StatementIntakeService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Resets the cursors after an upgrade, after an operator-requested scrub, and when this node has lost rows. */
  async begin(requestedRun: number): Promise<Reconciliation> {
    const last = await this.state.find('statement-cursors');
    const own = await this.inventory.digestStatements(last?.own.seq);
    const pass = `${SOFTWARE_VERSION} ${String(requestedRun)}`;
    const peers = last?.pass === pass && own.countBefore >= last.own.count ? last.peers : {};
    return { own, cursors: { pass, own: { seq: own.seq, count: own.count }, peers } };
  }

  /** Returns the pull cursors by peer. Call it before computing the digests, which omit statements pulled later. */
  async readPulled(): Promise<ReadonlyMap<number, number>> {
    return new Map((await this.peers.list()).map((row) => [row.guardian_index, row.pulled]));
  }

  /** @returns Whether every peer's log was searched to the end. */
  async reconcile(
    { own, cursors }: Reconciliation,
    { membership, pulled }: { readonly membership: Membership; readonly pulled: ReadonlyMap<number, number> },
    summaries: ReadonlyMap<GuardianIndex, SummaryResponse>,
    signal?: AbortSignal,
  ): Promise<boolean> {
    const peers = { ...cursors.peers };
    let isComplete = true;
    for (const [peer, summary] of summaries) {
      // A restored peer has a different log.
      const generation = membership.generationOf(membership.current.epoch, peer);
      const from = peers[peer]?.generation === generation ? peers[peer].logIndex : 0;
      const before = pulled.get(peer) ?? 0;
      const logIndex = await this.#fetchMissing(peer, rangesOf(own.digests, summary), from, before, signal);
      peers[peer] = { generation, logIndex };
      isComplete &&= logIndex === before;
    }
    await this.db.write((tx) => this.state.save(tx, 'statement-cursors', { ...cursors, peers }));
    return isComplete;
  }

  /** @returns The log index that was reached. */
  async #fetchMissing(peer: number, ranges: number[], start: number, before: number, signal?: AbortSignal) {
    let requests = 0;
    for (let from = start; ranges.length > 0 && from < before;) {
      if (requests++ >= MAX_REQUESTS) return from;
      const { response } = await this.client.request(peer, 'healthStatements', { ranges, from, before }, signal);
      if (response === null || response.next <= from) return from;
      for (const { logIndex } of await this.#unknownOf(response.entries)) {
        if (logIndex < from || logIndex >= before) return from;
        if (requests++ >= MAX_REQUESTS || !(await this.#fetch(peer, logIndex, signal))) return logIndex;
      }
      from = response.next;
    }
    return before;
  }

  async #unknownOf<T extends { readonly id: string }>(entries: readonly T[]): Promise<T[]> {
    const unknown: T[] = [];
    for (let at = 0; at < entries.length; at += LOOKUPS_AT_ONCE) {
      const some = entries.slice(at, at + LOOKUPS_AT_ONCE);
      const known = await this.statements.findKnown(
        this.db,
        some.map(({ id }) => id),
      );
      unknown.push(...some.filter(({ id }) => !known.has(id)));
    }
    return unknown;
  }

  /** @returns Whether the peer responded. */
  async #fetch(peer: number, logIndex: number, signal?: AbortSignal): Promise<boolean> {
    const { response } = await this.client.request(peer, 'pull', { after: logIndex, limit: 1 }, signal);
    const [statement] = response?.statements ?? [];
    if (statement !== undefined) {
      const { accepted, id } = await this.intake.take(statement, peer, 0);
      if (accepted) this.log.info({ peer, id }, 'missing statement was fetched from a peer');
    }
    return response !== null;
  }
}

/** The non-empty ranges of a peer that differ from this node's. */
const rangesOf = (own: RangeDigests, { statements }: SummaryResponse): number[] =>
  own.differingFrom(statements).filter((range) => (statements?.[range]?.count ?? 0) > 0);
