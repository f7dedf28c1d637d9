import { Injectable } from '@nestjs/common';
import {
  findCarriedPolicy,
  type Membership,
  pendingForHeirs,
  type PendingForHeirs,
  type StandingPolicy,
  type Path,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { OwnerClaimsRegistry } from '../backups/enrolment/owner-claims.registry.js';
import type { BackupRow } from '../backups/storage/backup-rows.js';
import { OwnerRecordService } from '../claims/status/owner-record.service.js';
import { findHeader, groupByBackup, isRowIntact, isWill } from '../backups/storage/stored-backup.js';
import { StatementRepository } from '../statements/statement.repository.js';

/** Finds the policy that claimants and owners are given. They sign it again, and a version's row may hold a void one. */
@Injectable()
export class CarriedPolicyService {
  constructor(
    owners: OwnerClaimsRegistry,
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly records: OwnerRecordService,
    private readonly statements: StatementRepository,
  ) {
    owners.register(this);
  }

  /** Falls back to the row's policy only while this node lacks the version's record, and so releases nothing. */
  async get(row: BackupRow, standing: readonly StandingPolicy[], closedPaths: readonly Path[] = []): Promise<string> {
    // A device must not sign the conditions of heirs whom a dropped renewal had removed.
    const paths = Object.entries(findHeader(row)?.paths ?? {}).filter(([name]) =>
      closedPaths.every((path) => path !== name),
    );
    const id = findCarriedPolicy(standing, Object.fromEntries(paths))?.id ?? row.policy_id;
    const [other] = id === row.policy_id ? [] : await this.statements.list(this.db, { id: [id] });
    return other?.text ?? row.policy;
  }

  async findPending(row: BackupRow, membership: Membership): Promise<PendingForHeirs | undefined> {
    const path = isRowIntact(row) ? findHeader(row)?.paths.inheritance : undefined;
    if (path === undefined) return undefined;
    const { versions } = await this.records.getItem(this.db, row, 'inheritance');
    const version = versions.find(({ manifestId }) => manifestId === row.manifest_id);
    return version && pendingForHeirs(version.policies, { membership, unlock: path.unlock }, this.clock.now());
  }

  async findPolicies(rows: readonly BackupRow[]): Promise<ReadonlyMap<string, string>> {
    const committed = rows.filter(({ status }) => status === 'committed');
    const ownMade = groupByBackup(committed.filter((row) => findHeader(row)?.ownerKey === row.owner_key));
    // A key keeps the policy that it enrolled, so most check-ups read nothing more.
    const changed = committed.filter(
      (row) => (row.receipt?.includes(row.policy_id) !== true || !ownMade.has(row.backup_id)) && isRowIntact(row),
    );
    const backups = await this.records.derive(
      this.db,
      changed.filter((row) => !isWill(row)),
      'recovery',
    );
    // A recovery's override voids nothing for a will's heirs, so its owner must see the conditions that bind them.
    const wills = await this.records.derive(this.db, changed.filter(isWill), 'inheritance');
    const found = new Map<string, string>();
    for (const row of changed) {
      const version = (isWill(row) ? wills : backups)
        .get(row.backup_id)
        ?.versions.find(({ manifestId }) => manifestId === row.manifest_id);
      // An impostor's override must not make the owner's devices go back to conditions that she has replaced.
      const standing = (version?.policies ?? []).map((each) =>
        each.body.signer.key === row.owner_key ? { ...each, isSuspect: false } : each,
      );
      const policy = await this.get(row, standing, version?.fallback?.closedPaths);
      if (policy !== row.policy) found.set(row.manifest_id, policy);
    }
    return found;
  }
}
