import { Injectable } from '@nestjs/common';
import type { HoldingsBound } from '@wardkeep/operator';
import { acknowledgedAt, latest, type Membership } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { RollbackService } from '../../../platform/rollback/rollback.service.js';
import { AbsentParcelRepository } from '../../backups/storage/absent-parcel.repository.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { LostRenewalService } from '../../repair/after-restore/lost-renewal.service.js';
import { HealthService } from '../../repair/health.service.js';
import { BackupCountService } from '../../replication/backup-count.service.js';

const UNKNOWN: readonly HoldingsBound[] = [{ holders: 0, among: [] }];

/** Works out how many guardians hold each backup at least, from the last comparison and the receipts since. */
@Injectable()
export class HoldingsBoundsService {
  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly rollback: RollbackService,
    private readonly health: HealthService,
    private readonly backups: BackupRepository,
    private readonly parcels: AbsentParcelRepository,
    private readonly counts: BackupCountService,
    private readonly renewals: LostRenewalService,
  ) {}

  async list(membership: Membership): Promise<readonly HoldingsBound[]> {
    const { current, size, instances } = membership;
    const { replication } = await this.health.showFindings(membership);
    const { comparedAt, byHolders = [], unknown = [], lacking = [], unconfirmed = 0 } = replication ?? {};
    const self = this.federation.self(membership).index;
    // A comparison does not count a backup or a renewal that this node lacks and too few others hold.
    if ((await this.renewals.describe()).count > 0) return UNKNOWN;
    if ((await this.counts.missing()) > (lacking.find(({ index }) => index === self)?.backups ?? 0)) return UNKNOWN;
    if (!(await this.backups.hasCommitted(this.db))) return [];
    const restoredAt = latest(...instances.filter(({ epoch }) => epoch === current.epoch).map(acknowledgedAt));
    // A restored guardian lacks whatever followed its file.
    if (this.rollback.isRolledBack || (restoredAt !== null && (comparedAt ?? 0) < restoredAt)) return UNKNOWN;
    // Without a restore, such a version is being saved just now, or was invented.
    if (restoredAt !== null && unconfirmed > 0) return UNKNOWN;
    const all = current.guardians.map(({ index }) => index);
    const compared = all.filter((index) => !unknown.some((each) => each.index === index));
    const bounds = byHolders.map(({ holders }) => ({ holders, among: compared }));
    if (!(await this.backups.hasCommitted(this.db, comparedAt))) return bounds;
    const hasSpares = (await this.parcels.countWithoutSpare(this.db, current)) === 0;
    return [...bounds, { holders: hasSpares ? size.minReceipts : size.recoverThreshold, among: all }];
  }
}
