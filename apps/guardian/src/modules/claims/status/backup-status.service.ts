import { Injectable } from '@nestjs/common';
import { isDeletionEffective } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { MemoizedReads, type Reads, together } from '../../../platform/database/index.js';
import type { BackupRow } from '../../backups/storage/backup-rows.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import type { ClaimContext, ClaimSnapshot } from './claim-snapshot.js';
import { type BackupHistory, ClaimableVersionsService } from './claimable-versions.service.js';
import { ownerActionsOf } from './owner-actions.js';
import { ReleaseRepository } from './release.repository.js';
import { isRowIntact, isIntact, findClaimedPath, pathsOf, groupByBackup } from './stored-backup.js';

const NO_BACKUPS = { backups: [], damaged: [] } as const;

type ClaimedBackups = Pick<ClaimSnapshot, 'backups' | 'damaged'>;

/** This node's own records about some claims and their backups. */
interface Marks {
  readonly releases: Awaited<ReturnType<ReleaseRepository['listReleased']>>;
  /** Ids of the claims and backups whose records are incomplete. */
  readonly locked: ReadonlySet<string>;
}

const backupIdsOf = (rows: readonly BackupRow[]): string[] => [...new Set(rows.map((row) => row.backup_id))];

/** Computes the status of each backup version under a claim. */
@Injectable()
export class BackupStatusService {
  constructor(
    private readonly clock: Clock,
    private readonly releases: ReleaseRepository,
    private readonly claimable: ClaimableVersionsService,
    private readonly pending: PendingRecordService,
    private readonly kinds: ClaimKindRegistry,
  ) {}

  async evaluate(reader: Reads, context: ClaimContext): Promise<ClaimedBackups> {
    const rows = await this.listBackups(reader, context);
    if (rows.length === 0) return NO_BACKUPS;
    const [marks, history] = await together([
      this.readMarks(reader, [context], rows),
      this.readHistory(reader, context, rows),
    ]);
    return this.evaluateRows(reader, context, rows, marks, history);
  }

  /** Like {@link evaluate} for several claims. The history of a backup is read once, however many of them cover it. */
  async evaluateEach<C extends ClaimContext>(reader: Reads, contexts: readonly C[]): Promise<(C & ClaimedBackups)[]> {
    const shared = new MemoizedReads(reader);
    const listed: (readonly [C, readonly BackupRow[]])[] = [];
    for (const context of contexts) listed.push([context, await this.listBackups(shared, context)]);
    const marks = await this.readMarks(
      reader,
      contexts,
      listed.flatMap(([, rows]) => rows),
    );
    const evaluated = [];
    for (const [context, rows] of listed) {
      const found =
        rows.length === 0
          ? NO_BACKUPS
          : await this.evaluateRows(shared, context, rows, marks, await this.readHistory(shared, context, rows));
      evaluated.push({ ...context, ...found });
    }
    return evaluated;
  }

  private async listBackups(reader: Reads, context: ClaimContext): Promise<readonly BackupRow[]> {
    return context.claim.lookup_tag === null ? [] : this.kinds.get(context.claim.kind).listBackups(reader, context);
  }

  private async readMarks(
    reader: Reads,
    contexts: readonly ClaimContext[],
    rows: readonly BackupRow[],
  ): Promise<Marks> {
    const claimIds = contexts.map(({ claim }) => claim.claim_id);
    const records = [
      ...claimIds.map((id) => ({ kind: 'claim', id }) as const),
      ...backupIdsOf(rows).map((id) => ({ kind: 'backup', id }) as const),
    ];
    const [releases, locked] = await together([
      this.releases.listReleased(reader, claimIds),
      this.pending.findLocked(reader, records),
    ]);
    return { releases, locked };
  }

  private readHistory(reader: Reads, { claim }: ClaimContext, rows: readonly BackupRow[]): Promise<BackupHistory> {
    return this.claimable.readHistory(reader, backupIdsOf(rows), claim.kind);
  }

  private async evaluateRows(
    reader: Reads,
    context: ClaimContext,
    rows: readonly BackupRow[],
    { releases, locked }: Marks,
    history: BackupHistory,
  ): Promise<ClaimedBackups> {
    const { claim, facts } = context;
    const kind = this.kinds.get(claim.kind);
    const statements = groupByBackup([...history.statements, ...facts.vetoes]);
    const overrides = groupByBackup(history.overrides);
    const released = new Set(releases.filter((row) => row.claim_id === claim.claim_id).map((row) => row.manifest_id));
    const now = this.clock.now();
    const evaluate = await kind.prepare(reader, context, backupIdsOf(rows));
    const isDamaged = (row: BackupRow): boolean =>
      !isRowIntact(row) ||
      (statements.get(row.backup_id) ?? []).some((each) => each.type === 'policy' && !isIntact(each));
    const damaged = rows.filter(isDamaged).map((row) => row.manifest_id);
    const backups = rows.flatMap((row) => {
      const opened = damaged.includes(row.manifest_id) ? null : findClaimedPath(row.manifest, claim.kind);
      if (opened === null) return [];
      const acts = ownerActionsOf(row, statements.get(row.backup_id) ?? [], overrides.get(row.backup_id) ?? [], now);
      const result = evaluate({ row, ...opened, ...acts, released: released.has(row.manifest_id) });
      if (result === null) return [];
      const { state, claimedSince, guessCap } = result;
      const { policies, deletedAt, overriddenAt, lacksPolicy } = acts;
      const versions = history.claimable.get(row.backup_id) ?? [];
      const alongside = versions.filter((manifestId) => manifestId !== row.manifest_id);

      const isGone = isDeletionEffective({ deletedAt, claimedSince, now }, pathsOf(row.manifest));
      const isClaimable = versions.includes(row.manifest_id) && !isGone;
      const isIncomplete = lacksPolicy || locked.has(row.backup_id) || locked.has(claim.claim_id);
      return [{ row, ...opened, state, overriddenAt, policies, isIncomplete, isClaimable, alongside, guessCap }];
    });
    return { backups, damaged };
  }
}
