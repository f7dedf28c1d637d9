// The receiver's side of a history transfer (protocol.md §9, "Owners' conditions").
import { Injectable } from '@nestjs/common';
import { LIMITS, parseEnvelopeOf } from '@wardkeep/protocol';
import type { Tx } from '../../platform/database/database.js';
import { StatementRepository, type StatementRow } from '../statements/statement.repository.js';
import { StatementStore } from '../statements/statement-store.js';
import { isLive } from './backup-status.js';
import { BackupRepository, type VersionRow } from './backup.repository.js';
import { Deletions } from './deletions.js';
import type { CheckedEntry, CheckedHistory } from './history-checks.js';
import { OwnerRepository } from './owner.repository.js';
import { PlanKeys } from './plan-keys.js';
import { findCommitFacts } from './staged-policy.js';

/** How complete a backup's history is on this node. */
export interface HistoryOutcome {
  /** A version lacks the policy that its receipts name, so this node must not release it. */
  readonly isLocked: boolean;
  /** Nothing is left to fetch: q guardians have reported, or the backup is gone. */
  readonly isSettled: boolean;
}

/**
 * Stores a backup's history and derives the owner key, the policy and the date of erasure from it. Live handlers are not called:
 * they would treat every statement as new today.
 */
@Injectable()
export class BackupHistories {
  constructor(
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly store: StatementStore,
    private readonly owners: OwnerRepository,
    private readonly planKeys: PlanKeys,
    private readonly deletions: Deletions,
  ) {}

  /** Can be repeated with more reports: statements are only added, and times only move back. */
  async merge(tx: Tx, history: CheckedHistory, now: number): Promise<HistoryOutcome> {
    const { backupId } = history;
    const known = await this.statements.list(tx, { backup_id: backupId }, ['commit', 'owner-key']);
    await this.#adoptOwnerKey(tx, history, known);
    const versions = (await this.backups.listVersions(tx, backupId)).filter(
      (row) => isLive(row) && row.committed_at !== null,
    );
    const [newest] = versions;
    if (newest === undefined) return { isLocked: false, isSettled: true };
    const commits = versions.flatMap((row) => findCommitFacts(known, row.manifest_id) ?? []);
    const stagedBy = new Map(commits.map((commit) => [commit.policyId, commit.stagedBy]));
    let latest = Math.max(...versions.map((row) => row.policy_number));
    for (const entry of history.entries) {
      const { id, body } = entry.statement;
      const number = body.type === 'policy' ? body.number : 0;
      // A former owner key can still sign, so its statements need q reports or a commit that names them.
      const hasRight = body.signer.key === newest.owner_key && number <= latest + LIMITS.numberJump;
      if (!hasRight && !entry.isConfirmed && !stagedBy.has(id)) continue;
      latest = Math.max(latest, number);
      await this.#record(tx, entry, Math.min(entry.receivedAt, stagedBy.get(id) ?? now, now));
    }
    const isLocked = await this.#deriveCopies(tx, versions, known, backupId);
    await this.keepPlanKeys(tx, history);
    await this.#scheduleErasure(tx, newest, now);
    return { isLocked, isSettled: !isLocked && history.ownerKey !== null };
  }

  /** Stores the keys of plans, except of those that this node has erased or does not have. */
  async keepPlanKeys(tx: Tx, { backupId, entries }: CheckedHistory): Promise<void> {
    const keys = entries.flatMap(({ planKey }) => planKey ?? []);
    if (keys.length === 0) return;
    const inForce = (await this.backups.listVersions(tx, backupId)).filter(isLive).map((row) => row.policy_id);
    for (const key of keys) {
      const policy = await this.statements.findCarried(tx, key.policy_id);
      if (policy !== null && (policy.attachments !== null || inForce.includes(key.policy_id)))
        await this.planKeys.keep(tx, key);
    }
  }

  /** Reports that lack a change of the owner key which this node knows are out of date. */
  async #adoptOwnerKey(tx: Tx, history: CheckedHistory, known: readonly StatementRow[]): Promise<void> {
    const { backupId, ownerKey, entries } = history;
    const isReported = ({ id }: StatementRow): boolean => entries.some(({ statement }) => statement.id === id);
    if (ownerKey === null || !known.filter(({ type }) => type === 'owner-key').every(isReported)) return;
    for (const { owner_key: former } of await this.backups.listVersions(tx, backupId))
      if (former !== ownerKey) await this.backups.replaceOwner(tx, backupId, former, ownerKey);
  }

  async #record(tx: Tx, { statement, shared, attachments, from }: CheckedEntry, receivedAt: number): Promise<void> {
    const entry = { statement, shared, origin: `peer/${from}` as const };
    const { newIds } = await this.store.record(tx, [attachments === null ? entry : { ...entry, attachments }]);
    if (shared && newIds.size > 0) await this.owners.charge(tx, statement.body.signer.key, statement.text.length);
    await this.statements.backdate(tx, statement.id, receivedAt);
  }

  /**
   * Gives each copied version the time of its commit, and its own policy or a later change of it.
   *
   * @returns Whether one of them lacks its own policy.
   */
  async #deriveCopies(
    tx: Tx,
    versions: readonly VersionRow[],
    commits: readonly StatementRow[],
    backupId: string,
  ): Promise<boolean> {
    const policies = (await this.statements.listWhole(tx, backupId, ['policy'])).map((row) => {
      return { ...row, number: parseEnvelopeOf(row.text, 'policy').body.number };
    });
    let isLocked = false;
    for (const row of versions) {
      const commit = row.receipt === null ? findCommitFacts(commits, row.manifest_id) : null;
      if (commit === null) continue;
      const own = policies.find(({ id }) => id === commit.policyId);
      isLocked ||= own === undefined;
      // Only a change of policy is shared; one that is not came with another version.
      const changes = policies.filter(({ shared }) => shared === 1);
      const policy = own && changes.reduce((a, b) => (b.number > a.number ? b : a), own);
      await this.backups.amend(tx, row.manifest_id, {
        committed_at: Math.min(row.committed_at ?? Infinity, commit.committedAt),
        ...(policy && { policy: policy.text, policy_id: policy.id, policy_number: policy.number }),
      });
    }
    return isLocked;
  }

  /** The delay starts now: a claim that blocks the erasure on other nodes may not have reached this one yet. */
  async #scheduleErasure(tx: Tx, newest: VersionRow, now: number): Promise<void> {
    const { backup_id: backupId } = newest;
    if (newest.delete_at !== null) await this.deletions.cancelUnfounded(tx, newest);
    await this.deletions.schedule(tx, backupId, now);
    const manifest = await this.backups.findManifest(tx, newest.manifest_id);
    // Keep versions that a former owner key replaced: that key may have been a thief's.
    if (manifest !== null && parseEnvelopeOf(manifest, 'manifest').body.header.ownerKey === newest.owner_key)
      await this.backups.scheduleDrop(tx, backupId, newest.backup_version, now);
  }
}
