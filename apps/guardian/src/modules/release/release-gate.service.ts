import { Injectable } from '@nestjs/common';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Reads, together, type Tx } from '../../platform/database/index.js';
import { fromInput } from '../../platform/problem/index.js';
import { BackupRepository, type BackupRow } from '../backups/storage/backup.repository.js';
import { isRowIntact } from '../backups/storage/stored-backup.js';
import { claimProblem } from '../claims/claim-problems.js';
import type { ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FreezeService } from '../membership/freeze.service.js';
import { QuorumReadService } from '../replication/quorum-read.service.js';
import { requireReleasable, type Releasable } from './release-decision.js';

interface Wanted {
  readonly claimId: string;
  readonly manifestId: string;
}

/** Decides whether a claim gets a ticket, an evaluation or the parts of a version. No decision outlives its request. */
@Injectable()
export class ReleaseGateService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly freeze: FreezeService,
    private readonly claimStatus: ClaimStatusService,
    private readonly quorumRead: QuorumReadService,
    private readonly backups: BackupRepository,
  ) {}

  /**
   * The decision, from the records as they are in the transaction that acts on it.
   *
   * @throws ProblemError FEDERATION_FROZEN, EPOCH_OVER, and as `requireReleasable`
   */
  async decide(tx: Tx, wanted: Wanted, configId: string): Promise<{ snapshot: ClaimSnapshot; backup: Releasable }> {
    const snapshot = await this.#load(tx, wanted);
    await fromInput(() => snapshot.membership.requireCurrent(configId));
    return { snapshot, backup: requireReleasable(snapshot, wanted.manifestId, this.clock.now()) };
  }

  /**
   * Finds the version for a request that needs a quorum read. It permits nothing: only {@link decide} does.
   *
   * Peers are not asked about a request that this node would refuse anyway, so the rules are checked before a new read.
   * A read that is still valid costs peers nothing more, and it exists only for a version that the claimant may know of.
   *
   * @throws ProblemError FEDERATION_FROZEN, and as `requireReleasable`
   */
  async precheck(wanted: Wanted): Promise<BackupRow> {
    if (this.quorumRead.findFresh(wanted) !== null) return this.getVersion(wanted.manifestId);
    return requireReleasable(await this.#load(this.db, wanted), wanted.manifestId, this.clock.now()).row;
  }

  /**
   * Its error reveals whether a backup exists, so call it only for a claim that q guardians have approved (promise 10).
   *
   * @throws ProblemError BACKUP_NOT_FOUND
   */
  async getVersion(manifestId: string): Promise<BackupRow> {
    const row = await this.backups.findCommitted(this.db, manifestId);
    if (row !== null && isRowIntact(row)) return row;
    throw claimProblem('BACKUP_NOT_FOUND', 'the claimed identity has no such backup here');
  }

  async #load(reader: Reads, { claimId, manifestId }: Wanted): Promise<ClaimSnapshot> {
    const [, snapshot] = await together([
      this.freeze.requireNotFrozen(reader),
      this.claimStatus.get(reader, claimId, manifestId),
    ]);
    return snapshot;
  }
}
