import { Injectable } from '@nestjs/common';
import {
  INVENTORY_PAGE,
  RangeDigests,
  rangeOf,
  type StatementListResponse,
  type StatementListBody,
  type SummaryResponse,
  type SummaryBody,
  type VersionListResponse,
  type VersionListBody,
} from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { Pacer } from '../../platform/tasks/pacer.js';
import { type HoldingRow, StoredVersionRepository } from '../backups/storage/stored-version.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { SharedIdRepository } from './shared-id.repository.js';

/** Largest log index that both database engines accept as a parameter. */
const MAX_LOG_INDEX = 2 ** 31 - 1;

/** Digests and counts of this node's shared statements. */
export interface OwnStatements {
  readonly digests: RangeDigests;
  /** The last sequence number, and the number of shared statements. */
  readonly seq: number;
  readonly count: number;
  /** Number of shared statements up to `upToSeq`. */
  readonly countBefore: number;
}

/** Digests of the versions that this node holds intact. */
export interface OwnVersions {
  readonly digests: RangeDigests;
  /** All rows, retired ones included. */
  readonly rows: number;
}

/** Lists and digests this node's statements and versions, page by page. */
@Injectable()
export class InventoryService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly versions: StoredVersionRepository,
    private readonly statements: SharedIdRepository,
  ) {}

  async digestStatements(upToSeq = 0): Promise<OwnStatements> {
    const own = { digests: new RangeDigests(), seq: 0, count: 0, countBefore: 0 };
    const pacer = new Pacer();
    for (;;) {
      const rows = await this.statements.page(this.db, own.seq, INVENTORY_PAGE);
      for (const { seq, id, shared } of rows) {
        own.seq = seq;
        if (shared === 0) continue;
        own.digests.add(id);
        own.count += 1;
        if (seq <= upToSeq) own.countBefore += 1;
      }
      if (rows.length < INVENTORY_PAGE) return own;
      await pacer.giveWay();
    }
  }

  async digestVersions(epoch: number): Promise<OwnVersions> {
    const own = { digests: new RangeDigests(), rows: 0 };
    await this.forEachVersion(epoch, ({ manifest_id: id, holding }) => {
      own.rows += 1;
      if (holding === 'intact') own.digests.add(id);
    });
    return own;
  }

  async forEachVersion(epoch: number, visit: (row: HoldingRow) => void): Promise<void> {
    const pacer = new Pacer();
    for (let after = ''; ;) {
      const rows = await this.versions.pageHoldings(this.db, epoch, after, INVENTORY_PAGE);
      for (const row of rows) visit(row);
      if (rows.length < INVENTORY_PAGE) return;
      after = rows.at(-1)?.manifest_id ?? '';
      await pacer.giveWay();
    }
  }

  async summarize(roots: SummaryBody): Promise<SummaryResponse> {
    const { id: configId, epoch } = (await this.federation.current()).current;
    const { digests: statements } = await this.digestStatements();
    const { digests: versions } = await this.digestVersions(epoch);
    return {
      configId,
      statements: statements.root() === roots.statements ? null : statements.ranges(),
      versions: versions.root() === roots.versions ? null : versions.ranges(),
    };
  }

  async listVersions({ ranges, after }: VersionListBody): Promise<VersionListResponse> {
    const { epoch } = (await this.federation.current()).current;
    const rows = await this.versions.pageHoldings(this.db, epoch, after, INVENTORY_PAGE);
    const wanted = new Set(ranges);
    const idsOf = (holding: HoldingRow['holding']): string[] =>
      rows.flatMap(({ manifest_id: id, holding: each }) => (each === holding && wanted.has(rangeOf(id)) ? id : []));
    const next = rows.length < INVENTORY_PAGE ? null : (rows.at(-1)?.manifest_id ?? null);
    return { intact: idsOf('intact'), retired: idsOf('retired'), next };
  }

  async listStatements({ ranges, from, before }: StatementListBody): Promise<StatementListResponse> {
    const bounds = [Math.min(from, MAX_LOG_INDEX), Math.min(before, MAX_LOG_INDEX)] as const;
    const rows = await this.statements.pageLogged(this.db, ...bounds, INVENTORY_PAGE);
    const wanted = new Set(ranges);
    const entries = rows.flatMap(({ log_index: logIndex, id, shared }) =>
      shared === 1 && wanted.has(rangeOf(id)) ? { logIndex, id } : [],
    );
    return { entries, next: rows.length < INVENTORY_PAGE ? before : (rows.at(-1)?.log_index ?? before) + 1 };
  }
}
