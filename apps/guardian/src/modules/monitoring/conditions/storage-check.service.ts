import { Injectable } from '@nestjs/common';
import type { ConditionFinding, CopyDoubt, ReplicationView } from '@wardkeep/operator';
import type { Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { RollbackService } from '../../../platform/rollback/rollback.service.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { HealthService } from '../../repair/health.service.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { LostVersionRepository } from '../../backups/storage/lost-version.repository.js';
import { FederationService } from '../../membership/federation.service.js';
import { type CopyInventory, CopyInventoryService } from '../../share-files/copies/copy-inventory.service.js';
import { ExposedLoginsService } from '../../share-files/copies/exposed-logins.service.js';
import { DownloadsService } from '../../share-files/downloads.service.js';
import { findKeptEpoch, findShareFileNote } from '../../share-files/share-file-note.js';
import { ShareScheduleWorker } from '../../share-files/share-schedule.worker.js';
import { CoverageService } from '../../share-files/survival/coverage.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { type ConditionCheck, finding, type Observations } from './condition-state.js';
import { findServedMembership } from './federation-check.service.js';
import { AbsentParcelRepository } from '../../backups/storage/absent-parcel.repository.js';

const HOUR_MS = 3_600_000;
const MAX_SHARE_FILE_AGE_MS = 30 * 24 * HOUR_MS;
const SHOW_DOWNLOAD_EVERY_MS = 365 * 24 * HOUR_MS;

const DOUBTS: Readonly<Record<CopyDoubt, string>> = {
  'sheet-lost': 'The rescue sheet is reported as lost or unreadable.',
  'locked-out': 'The guardian cannot sign in to the storage.',
  unopened: 'A copy was missing or did not open in a test.',
  'wrong-sheet': 'The sheet in the last test was not the current one.',
};

function findUncounted({ isSetUp, doubts, building }: CopyInventory): ConditionFinding | null {
  const causes = doubts.map(({ reason }) => DOUBTS[reason]);
  if (building === 'unanswered') causes.push('Nobody has said whether the folder for copies is in another building.');
  return isSetUp && causes.length > 0 ? finding(causes.join(' ')) : null;
}

const counted = (label: string, count: number, guardians: readonly number[] = []): ConditionFinding | null =>
  count === 0 ? null : finding(`${label}: ${String(count)}.`, { count, guardians });

/** Stored backups and share files. It reads the results of scrub and comparison, never the backups themselves. */
@Injectable()
export class StorageCheckService implements ConditionCheck {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly health: HealthService,
    private readonly lost: LostVersionRepository,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly schedule: ShareScheduleWorker,
    private readonly copies: CopyInventoryService,
    private readonly exposed: ExposedLoginsService,
    private readonly downloads: DownloadsService,
    private readonly coverage: CoverageService,
    private readonly rollback: RollbackService,
    private readonly parcels: AbsentParcelRepository,
  ) {}

  async observe(): Promise<Observations> {
    const membership = await findServedMembership(this.federation);
    if (membership === null) {
      return {
        'backups-lost': null,
        'damaged-backups': null,
        'incomplete-records': null,
        'under-replicated-backups': null,
        'no-spare': null,
        'copies-not-counted': null,
        'copies-failing': null,
        'copies-vanished': null,
        'exposed-storage-key': null,
        'shared-storage': null,
        'drill-due': null,
        'stale-share-file': null,
      };
    }
    const { damaged, incompleteRecords, replication } = await this.health.showFindings(membership);
    const fault = await this.copies.findFault();
    const inventory = await this.copies.describe();
    const observations: Observations = {
      'backups-lost': counted('Backups that too few guardians hold', await this.lost.count('confirmed')),
      'damaged-backups': counted('Damaged backup versions and evidence files', damaged.backups + damaged.evidence),
      'incomplete-records': counted('Backups and claims with an incomplete record', incompleteRecords),
      'no-spare': counted(
        'Backups without a spare',
        await this.parcels.countWithoutSpare(this.database, membership.current),
      ),
      'copies-not-counted': findUncounted(inventory),
      'copies-failing': fault === null ? null : finding(fault),
      'copies-vanished': counted('Copies that were missing or changed', inventory.vanished?.count ?? 0),
      'exposed-storage-key': counted('Logins that the storage has not refused', (await this.exposed.list()).length),
      'shared-storage': counted("Other guardians' share files in the folder", (await this.copies.listForeign()).length),
      'drill-due': this.#findDueDrill(inventory),
      'stale-share-file': await this.#findStaleShareFile(membership, replication, inventory),
    };
    // A reshare replaces every share, so a finding from before it no longer holds.
    if (replication === null) return { ...observations, 'under-replicated-backups': null };
    const lacking = replication.lacking.map(({ index }) => index);
    const found = counted('Backup versions that some guardian lacks', replication.underReplicated, lacking);
    return { ...observations, 'under-replicated-backups': found };
  }

  #findDueDrill({ copies, drillDueAt }: CopyInventory): ConditionFinding | null {
    const isDue = copies.length > 0 && drillDueAt !== null && drillDueAt < this.clock.now();
    return isDue ? finding('The rescue sheet was last tested over a year ago.') : null;
  }

  /** Whether a restored node may still need a repair, which would outdate a file that is made now. */
  #awaitsRepair(membership: Membership, replication: ReplicationView | null): boolean {
    if (this.rollback.isRolledBack) return true;
    const isRestored = membership.generationOf(membership.current.epoch, this.federation.self(membership).index) > 1;
    return isRestored && (replication === null || replication.repairable > 0);
  }

  /** What is wrong with the download that counts, although it may be recent and nothing has changed since. */
  async #findDoubtfulDownload(): Promise<ConditionFinding | null> {
    const download = await this.downloads.findReported();
    if (download === null) return null;
    const { at, epoch, upTo, checkedAt } = download;
    if (this.clock.now() - checkedAt > SHOW_DOWNLOAD_EVERY_MS)
      return finding('Your downloaded share file was last shown to this node over a year ago.', { at });
    // While the node itself lacks backups, a new file would be no better.
    const canDoBetter = upTo === null && (await this.coverage.findLastComparison(epoch))?.isComplete === true;
    return canDoBetter ? finding('Your downloaded share file may lack backups that this node holds.', { at }) : null;
  }

  /** Without copies in another building, only a download is evidence that a file has left this one. */
  async #findStaleShareFile(
    membership: Membership,
    replication: ReplicationView | null,
    { building }: CopyInventory,
  ): Promise<ConditionFinding | null> {
    const copy = await findShareFileNote(this.settings, 'share-file/download');
    const at = copy?.at ?? null;
    const { problem } = await this.schedule.describe();
    if (problem !== null) return finding('The last scheduled share file could not be written.', { at });
    const reliesOnCopies = (await this.copies.hasSheet()) && building !== 'same';
    if (reliesOnCopies || this.#awaitsRepair(membership, replication)) return null;
    // After a restore or an upgrade, only the epoch of the operator's copy is known.
    const epoch = copy?.epoch ?? (await findKeptEpoch(this.settings));
    if (epoch !== null && epoch < membership.current.epoch)
      return finding('Your copy of the share file predates a reshare.', { at });
    if (!(await this.backups.hasCommitted(this.database))) return null;
    if (at === null) return finding('This node holds backups, and knows of no share file that was downloaded.');
    const doubtful = await this.#findDoubtfulDownload();
    if (doubtful !== null) return doubtful;
    if (this.clock.now() - at <= MAX_SHARE_FILE_AGE_MS) return null;
    const lacks = (what: string): ConditionFinding =>
      finding(`Your copy of the share file, made at ${new Date(at).toISOString()}, lacks ${what}.`, { at });
    if (await this.backups.hasCommitted(this.database, at)) return lacks('newer backups');
    // A restore would forget a veto, a deletion or stricter conditions too.
    return (await this.statements.lastReceivedAt(this.database)) > at ? lacks('later changes') : null;
  }
}
