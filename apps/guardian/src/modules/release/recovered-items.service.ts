import { Injectable } from '@nestjs/common';
import {
  areHeirsBlocked,
  candidatePolicies,
  earliest,
  EMPTY_PLAN,
  enrolledPolicyId,
  findPolicyChoice,
  readPlan,
  type CandidatePolicy,
  type RecoveredItem,
  isTakeOver,
  TAKE_OVER_TYPES,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, MemoizedReads, type Reads } from '../../platform/database/index.js';
import { OwnerClaimsRegistry, type WantedPolicies } from '../backups/enrolment/owner-claims.registry.js';
import { PlanKeyService } from '../backups/policies/plan-key.service.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { findBody, findHeader, groupByBackup } from '../backups/storage/stored-backup.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { OwnerRecordService } from '../claims/status/owner-record.service.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementRepository } from '../statements/statement.repository.js';

const findOwnVersion = (rows: readonly BackupRow[]) => rows.find((row) => findHeader(row)?.ownerKey === row.owner_key);

/** Tells an owner what is left to do for the items that she has taken over. */
@Injectable()
export class RecoveredItemsService {
  constructor(
    owners: OwnerClaimsRegistry,
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly records: OwnerRecordService,
    private readonly backups: BackupRepository,
    private readonly claims: ClaimRepository,
    private readonly statements: StatementRepository,
    private readonly planKeys: PlanKeyService,
  ) {
    owners.register(this);
  }

  async findRecovered(rows: readonly BackupRow[], wanted: WantedPolicies | null): Promise<RecoveredItem[]> {
    const found: RecoveredItem[] = [];
    const reads = new MemoizedReads(this.db);
    for (const [backupId, versions] of groupByBackup(rows.filter(({ status }) => status === 'committed'))) {
      if (backupId === null || (await this.#isSettled(backupId, versions))) continue;
      const kemKey = wanted?.backupId === backupId ? wanted.kemKey : null;
      const item = await this.#describe(reads, backupId, versions, kemKey);
      if (item !== null && (item.choice !== null || item.areHeirsBlocked)) found.push(item);
    }
    return found;
  }

  /** A renewal leaves nothing to do, unless guardians override a former key afterwards. */
  async #isSettled(backupId: string, rows: readonly BackupRow[]): Promise<boolean> {
    const own = findOwnVersion(rows);
    if (own === undefined) return false;
    if (findHeader(own)?.origin.ownerKey === own.owner_key) return true;
    return (await this.backups.listOverriddenNamesakes(this.db, backupId, null)).length === 0;
  }

  async #describe(
    reads: Reads,
    backupId: string,
    rows: readonly BackupRow[],
    kemKey: string | null,
  ): Promise<RecoveredItem | null> {
    const own = findOwnVersion(rows) ?? (await this.#findTaken(backupId, rows));
    if (own === undefined) return null;
    const item = await this.records.getItem(reads, own, 'recovery');
    const heirsItem = await this.records.getItem(reads, own, 'inheritance');
    const takeOver = item.record.takeOvers.findLast(({ by }) => by === item.record.ownerKey);
    const renewal = item.versions.findLast(({ madeBy, isCurrent }) => isCurrent && madeBy === item.record.ownerKey);
    const [version, forHeirs] = [item, heirsItem].map((each) =>
      each.versions.find(({ manifestId }) => manifestId === (renewal ?? takeOver)?.manifestId),
    );
    if (takeOver === undefined || version === undefined || forHeirs === undefined) return null;
    // A guardian that joined later may not have the claim.
    const openedAt = (await this.claims.find(reads, takeOver.claimId))?.opened_at ?? takeOver.notBefore;
    const candidates = [];
    for (const policy of candidatePolicies(item, version, openedAt, await this.#findLoss(reads, takeOver.claimId)))
      candidates.push({ ...policy, content: await this.#contentOf(policy) });
    const choice = findPolicyChoice(candidates, version);
    const summary = {
      backupId,
      choice: choice?.reason ?? null,
      areHeirsBlocked:
        renewal === undefined &&
        areHeirsBlocked(
          version,
          { item: heirsItem, version: forHeirs },
          await this.federation.current(),
          this.clock.now(),
        ),
    };
    if (choice === null || kemKey === null) return summary;
    return { ...summary, policies: await this.#offer(choice.offered, enrolledPolicyId(item.record, version), kemKey) };
  }

  async #findLoss(reads: Reads, claimId: string): Promise<number | null> {
    const matches = await this.statements.list(reads, { claim_id: claimId }, 'backup-match');
    const bodies = matches.map(({ text }) => findBody(text));
    return earliest(...bodies.map((body) => (body?.type === 'backup-match' ? body.lostAt : null)));
  }

  /** The version that was taken over last has her name. A thief's newer one, or her own older one, may have another. */
  async #findTaken(backupId: string, rows: readonly BackupRow[]): Promise<BackupRow | undefined> {
    const takeOvers = await this.statements.list(this.db, { backup_id: [backupId] }, TAKE_OVER_TYPES);
    const last = takeOvers
      .map(({ text }) => findBody(text))
      .filter(isTakeOver)
      .findLast(({ newOwnerKey }) => newOwnerKey === rows[0]?.owner_key);
    return rows.find((row) => row.manifest_id === last?.manifestId) ?? rows.at(-1);
  }

  /** Each signing encrypts the plan anew. One that this node cannot read equals no other. */
  async #contentOf({ id, body }: CandidatePolicy): Promise<string> {
    const opened = await this.planKeys.find(id);
    const plan = body.plan === null ? EMPTY_PLAN : opened && readPlan(body, opened.key);
    opened?.key.wipe();
    return JSON.stringify([body.paths, plan ?? id]);
  }

  async #offer(offered: readonly CandidatePolicy[], enrolledId: string | undefined, kemKey: string) {
    const policies: NonNullable<RecoveredItem['policies']> = [];
    for (const { id, isVoid, isAfterLoss, receivedAt: acceptedAt } of offered) {
      const sealedKey = await this.planKeys.sealFor(id, kemKey);
      for (const { text: policy } of await this.statements.list(this.db, { id: [id] }))
        policies.push({ policy, acceptedAt, isVoid: isVoid || isAfterLoss, isOfVersion: id === enrolledId, sealedKey });
    }
    return policies;
  }
}
