import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { ClosedItem, ErasuresQuery, SignErasureRequest } from '@wardkeep/operator';
import { equalBytes } from '@wardkeep/crypto/internal';
import { backupIdField, MAX_ERASED_VERSIONS, statementIdField } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { fromInput } from '../../../platform/problem/index.js';
import { type ClosedBackup, OwnerClaimsRegistry } from '../../backups/enrolment/owner-claims.registry.js';
import { DueVersionsRepository } from '../../backups/retention/due-versions.repository.js';
import { backupProblem } from '../../backups/storage/backup-problems.js';
import { isLive } from '../../backups/storage/backup-rows.js';
import { BackupRepository, type BackupRow } from '../../backups/storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { VersionFloorService } from '../../peers/version-floor.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { ClaimIdentityService } from '../identity/claim-identity.service.js';
import { type ClosedRecord, ClosedVersionsService } from './closed-versions.service.js';
import { VersionErasureService } from './version-erasure.service.js';

const refuse = (reason: string, message: string) => backupProblem('NOT_ERASABLE', message, { reason });

/** Shows closed versions to their owner and to operators, and signs for their erasure (docs/protocol/owner.md). */
@Injectable()
export class ErasureService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly floor: VersionFloorService,
    private readonly backups: BackupRepository,
    private readonly due: DueVersionsRepository,
    private readonly closed: ClosedVersionsService,
    private readonly eraser: VersionErasureService,
    private readonly identities: ClaimIdentityService,
    private readonly intake: StatementService,
    private readonly audit: AuditRepository,
    private readonly checkUps: OwnerClaimsRegistry,
  ) {}

  onModuleInit(): void {
    this.checkUps.register({ findClosed: (rows) => this.#findClosed(rows) });
  }

  /** Without a filter: the items for which an owner has asked, or a guardian has signed. */
  async list({ ownerKey, backupId }: ErasuresQuery): Promise<ClosedItem[]> {
    const isFiltered = ownerKey !== undefined || backupId !== undefined;
    const items: ClosedItem[] = [];
    for (const id of backupId === undefined ? await this.#listIds(ownerKey) : [backupId]) {
      const record = await this.closed.find(this.db, id);
      if (record === null || (ownerKey !== undefined && record.item.ownerKey !== ownerKey)) continue;
      const isBegun = record.request !== null || record.versions.some(({ signedBy }) => signedBy.length > 0);
      if (isFiltered || isBegun) items.push(await this.#describe(record));
    }
    return items;
  }

  /**
   * Signs for the closed versions that are under the names of the person whom the guardian has met. A thief could otherwise
   * renew her item under his own name, and have her version erased on his own passport. It can be repeated.
   *
   * @throws ProblemError NOT_ERASABLE with a `reason`, GUARDIAN_OUTDATED, and as `ReadinessGuardService.ensure`.
   */
  async sign({ backupId, closedBy, identities }: SignErasureRequest, operator: OperatorCaller): Promise<ClosedItem> {
    await this.readiness.ensure();
    await this.floor.ensure();
    const tags: Uint8Array[] = [];
    for (const identity of identities) tags.push(await fromInput(() => this.identities.tagOf(identity)));
    const isHers = (row: BackupRow): boolean => tags.some((tag) => equalBytes(tag, row.lookup_tag));

    const record = await this.closed.find(this.db, backupId);
    if (record?.closedBy.id !== closedBy) throw refuse('changed', 'the backup has changed since it was shown');
    const [obstacle] = await this.closed.listObstacles(this.db, record.rows, this.clock.now());
    if (obstacle !== undefined) throw refuse(obstacle, `nothing of this backup is erased during a ${obstacle}`);
    const hers = record.versions.filter(({ row }) => isHers(row));
    if (hers.length === 0) throw refuse('other-name', 'no closed version of this backup is under that name');
    const going = await this.closed.selectDispensable(this.db, record, hers);
    if (going.length === 0) throw refuse('evidence', 'later guardians need these versions to judge a theft');

    const { current } = await this.federation.current();
    const self = this.federation.findSelf(current)?.index;
    const own = record.signatures.filter(
      ({ by, ...signed }) => by.configId === current.id && by.index === self && signed.closedBy === closedBy,
    );
    const ids = going.map(({ row }) => row.manifest_id);
    const unsigned = ids.filter((id) => !own.some(({ manifestIds }) => manifestIds.includes(id)));
    if (unsigned.length > 0)
      await this.#publish(record, [...unsigned, ...(await this.#listErased(backupId, isHers))], operator);
    return this.#describe((await this.closed.find(this.db, backupId)) ?? record);
  }

  async #publish({ item, closedBy }: ClosedRecord, ids: readonly string[], operator: OperatorCaller): Promise<void> {
    const statement = await this.federation.sign('erasure', {
      backupId: backupIdField.parse(item.backupId),
      manifestIds: ids.slice(0, MAX_ERASED_VERSIONS).map((id) => statementIdField.parse(id)),
      closedBy: statementIdField.parse(closedBy.id),
    });
    await this.intake.publish(statement, undefined, (tx) =>
      this.audit.record(tx, operator, 'backup.erase', `${item.backupId}/${statement.id}`),
    );
  }

  /** Her versions that are already erased here. A restored guardian may hold one alone, and needs q signatures for it. */
  async #listErased(backupId: string, isHers: (row: BackupRow) => boolean): Promise<string[]> {
    const found: string[] = [];
    for (const version of await this.backups.listVersions(this.db, backupId)) {
      if (isLive(version) || version.committed_at === null) continue;
      const row = await this.backups.find(this.db, version.manifest_id);
      if (row !== null && isHers(row)) found.push(row.manifest_id);
    }
    return found;
  }

  #listIds(ownerKey: string | undefined): Promise<string[]> {
    if (ownerKey !== undefined) return this.due.listClosedOf(this.db, ownerKey);
    return this.due.listClosedWith(this.db, ['erasure', 'erasure-request']);
  }

  async #describe(record: ClosedRecord): Promise<ClosedItem> {
    const { item, closedBy, request } = record;
    const obstacles = await this.closed.listObstacles(this.db, record.rows, this.clock.now());
    const dispensable = await this.closed.selectDispensable(this.db, record, record.versions);
    const isCopied = await this.eraser.testCopies();
    const membership = await this.federation.current();
    return {
      backupId: item.backupId,
      ownerKey: item.ownerKey,
      isWill: item.versions.every(({ paths }) => paths.recovery === undefined),
      closedBy: {
        id: closedBy.id,
        kind: closedBy.successor === null ? 'deletion' : 'renewal',
        at: closedBy.receivedAt,
      },
      request,
      needed: membership.size.approvalThreshold,
      versions: record.versions.map((each) => {
        const { row, version, closedAt, signedBy, isAgreed } = each;
        const hasCopies = isAgreed ? this.eraser.isAgreedFor(record, each, isCopied, membership) : isCopied(closedBy);
        return {
          manifestId: version.manifestId,
          backupVersion: version.backupVersion,
          committedAt: version.committedAt,
          closedAt,
          bytes: row.stored_bytes,
          signedBy,
          isAgreed,
          obstacles: [
            ...obstacles,
            ...(dispensable.includes(each) ? [] : (['evidence'] as const)),
            ...(hasCopies ? [] : (['copies'] as const)),
          ],
        };
      }),
    };
  }

  /** `rows` may lack a backup's closed versions, because a check-up lists only so many. */
  async #findClosed(rows: readonly BackupRow[]): Promise<ClosedBackup[]> {
    const found: ClosedBackup[] = [];
    const ids = rows[0] === undefined ? [] : await this.due.listClosedOf(this.db, rows[0].owner_key);
    for (const id of ids.filter((each) => rows.some((row) => row.backup_id === each))) {
      const record = await this.closed.find(this.db, id);
      if (record === null) continue;
      const { versions, request } = record;
      found.push({
        backupId: id,
        count: versions.length,
        upToVersion: Math.max(...versions.map(({ version }) => version.backupVersion)),
        requestedAt: request?.at ?? null,
        signatures: versions[0]?.signedBy.length ?? 0,
      });
    }
    return found;
  }
}
