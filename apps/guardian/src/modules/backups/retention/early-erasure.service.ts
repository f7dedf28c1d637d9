import { Injectable } from '@nestjs/common';
import { HOLDINGS_AT_ONCE } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { PendingRecordService } from '../storage/pending-record.service.js';
import { RetainedVersionRepository } from '../storage/retained-version.repository.js';
import { HoldingsService } from './holdings.service.js';
import { RetirementWorker } from './retirement.worker.js';

/**
 * Finds retained versions that t guardians have already erased, as releases before 0.12 do after seven days. The remaining
 * shares open nothing, and a reshare would report each such version as lost.
 */
@Injectable()
export class EarlyErasureService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly retained: RetainedVersionRepository,
    private readonly holdings: HoldingsService,
    private readonly pending: PendingRecordService,
    worker: RetirementWorker,
  ) {
    worker.onDaily((now, signal) => this.check(now, signal));
  }

  /** Only requests the records of such versions. The transfer erases a version if t signed reports say that it is erased. */
  async check(now: number, signal?: AbortSignal): Promise<void> {
    const { current } = await this.federation.current();
    for (let skip = 0; signal?.aborted !== true; skip += HOLDINGS_AT_ONCE) {
      const rows = await this.retained.pageFreed(this.db, now, HOLDINGS_AT_ONCE, skip);
      if (rows.length === 0) return;
      const ids = rows.map((row) => row.manifest_id);
      const holdings = [...(await this.holdings.askAll(ids, current, signal))];
      for (const { backup_id: id, manifest_id: manifestId } of rows) {
        const lacking = holdings.flatMap(([index, { committed }]) => (committed.includes(manifestId) ? [] : index));
        if (current.size.hasRecoverQuorum(lacking))
          await this.db.write((tx) => this.pending.add(tx, { kind: 'backup', id }, manifestId));
      }
    }
  }
}
