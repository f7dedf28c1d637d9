import { Injectable } from '@nestjs/common';
import type { ReshareView } from '@wardkeep/operator';
import {
  dealingProgress,
  type GuardianIndex,
  hasGuardian,
  parseGuardianIndex,
  type ReshareRecord,
  type ReshareWait,
  shortfallOf,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { transferMs } from '../../../platform/http/body-stream.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { PeerClient } from '../../peers/peer.client.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { isPeerFailure } from '../../peers/transport.js';
import { ReshareBatchRepository } from '../state/reshare-batch.repository.js';

/** How long to wait for slow guardians after all batches are dealt. */
const WAIT_MS = 10 * 60_000;

interface Dealt {
  readonly reshareId: StatementId;
  readonly batches: number;
  readonly at: number;
  /** Time to download every backup at the minimum rate, but at most half of the time left until the deadline. */
  readonly downloadMs: number;
}

/** Delays the freeze until the new guardians have computed their shares, since it stops enrolment and recovery. */
@Injectable()
export class PartsProgressService {
  #dealt: Dealt | null = null;
  #pending: readonly GuardianIndex[] = [];

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly batches: ReshareBatchRepository,
    private readonly peers: PeerClient,
    private readonly backups: BackupRepository,
    private readonly status: PeerStatusService,
  ) {}

  /** Polls new guardians not known to be missing. True if all have their shares of selected batches, or on timeout. */
  async isComplete(record: ReshareRecord): Promise<boolean> {
    const { id: reshareId, conductor, proposal } = record;
    const { missing } = shortfallOf(record);
    const batches = [...record.batches.values()].filter(({ selected }) => selected !== null).length;
    const now = this.clock.now();
    if (this.#dealt?.reshareId !== reshareId || this.#dealt.batches !== batches || now < this.#dealt.at) {
      const neededMs = transferMs(await this.backups.sumCommittedBytes(this.db));
      const downloadMs = Math.round(Math.min(neededMs, (proposal.body.deadline - now) / 2));
      this.#dealt = { reshareId, batches, at: now, downloadMs };
    }
    if (now >= this.#endOfWait(record, this.#dealt)) return true;
    const asked = proposal.successor.guardians
      .map(({ index }) => parseGuardianIndex(index))
      .filter((index) => !missing.includes(index));
    const made = await Promise.all(
      asked.map((index) => (index === conductor ? this.#own(reshareId) : this.#of(index, reshareId))),
    );
    this.#pending = asked.filter((_, at) => (made[at] ?? 0) < batches);
    return this.#pending.length === 0;
  }

  /** The new guardians that still lacked shares at the last poll. */
  findWait(record: ReshareRecord): ReshareWait | null {
    if (this.#dealt?.reshareId !== record.id || this.#pending.length === 0) return null;
    return { what: 'shares', guardians: this.#pending, until: this.#endOfWait(record, this.#dealt) };
  }

  /** How many backups are dealt, and how many there are in all. */
  async countDealt(record: ReshareRecord): Promise<Pick<ReshareView, 'dealt' | 'backups'>> {
    const { open, retry, leftBehind } = dealingProgress(record, this.clock.now());
    const count = (some: typeof open): number => some.reduce((sum, { manifestIds }) => sum + manifestIds.length, 0);
    const dealt = count([...record.batches.values()].filter(({ selected }) => selected !== null));
    const batched = dealt + count(open) + retry.length + leftBehind.length;
    return { dealt, backups: Math.max(batched, await this.backups.countCommitted(this.db)) };
  }

  #endOfWait({ membership }: ReshareRecord, { at, downloadMs }: Dealt): number {
    const isDownloading = (index: number): boolean =>
      !hasGuardian(membership.current, index) && !this.status.isUnreachable(index);
    return at + Math.max(WAIT_MS, this.#pending.some(isDownloading) ? downloadMs : 0);
  }

  async #own(reshareId: StatementId): Promise<number> {
    return (await this.batches.list(this.db, reshareId)).size;
  }

  async #of(index: number, reshareId: StatementId): Promise<number> {
    try {
      const response = await this.peers.safeCall(index, 'reshareParts', { reshareId });
      return response.data?.batches ?? 0;
    } catch (error) {
      if (isPeerFailure(error)) return 0;
      throw error;
    }
  }
}
