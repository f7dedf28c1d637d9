import { Injectable } from '@nestjs/common';
import type { BackupHealthResponse } from '@wardkeep/operator';
import type { Membership } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { DamageMarkService } from '../backups/storage/damage-mark.service.js';
import { PendingRecordService } from '../backups/storage/pending-record.service.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { HealthStateRepository, type Stored } from './health-state.repository.js';
import { RepairProposalService } from './repair-proposal.service.js';
import { ScrubWorker } from './scrub.worker.js';

type Findings = Pick<BackupHealthResponse, 'damaged' | 'incompleteRecords' | 'replication'>;

/** Backup health reports and repair actions for operators. */
@Injectable()
export class HealthService {
  constructor(
    private readonly db: Database,
    private readonly audit: AuditRepository,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly state: HealthStateRepository,
    private readonly marks: DamageMarkService,
    private readonly histories: PendingRecordService,
    private readonly scrubs: ScrubWorker,
    private readonly proposal: RepairProposalService,
    private readonly backups: BackupRepository,
  ) {}

  async show(): Promise<BackupHealthResponse> {
    const found = await this.federation.find();
    const membership = found !== null && this.federation.findSelf(found.current) !== null ? found : null;
    const scrub = await this.state.find('scrub');
    const comparison = await this.state.find('comparison');
    const findings = await this.#findingsOf(membership, comparison);
    return {
      isChecking: membership !== null && scrub !== null && scrub.run !== comparison?.afterRun,
      scrub: scrub && {
        startedAt: scrub.startedAt,
        finishedAt: scrub.finishedAt,
        checked: scrub.checked,
        total: scrub.total,
        found: scrub.found,
      },
      ...findings,
      uncompared: await this.backups.countCommitted(this.db, findings.replication?.comparedAt),
      repair: await this.#showRepair(membership),
    };
  }

  /** The part of {@link show} that is cheap enough for regular checks. */
  async showFindings(membership: Membership): Promise<Findings> {
    return this.#findingsOf(membership, await this.state.find('comparison'));
  }

  /** @throws ProblemError NOT_SEALED, FEDERATION_MOVED; NOT_ACTING while this node waits for its shares of a reshare. */
  async scrub(operator: OperatorCaller): Promise<void> {
    this.federation.self(await this.federation.current());
    if (this.federation.lacksParts) await this.readiness.ensure();
    await this.scrubs.request((tx) => this.audit.record(tx, operator, 'node.scrub', ''));
  }

  /** @throws ProblemError NOTHING_TO_REPAIR, NOT_SEALED. */
  async repair(operator: OperatorCaller): Promise<void> {
    const { id, epoch } = (await this.federation.current()).current;
    await this.db.write(async (tx) => {
      await this.proposal.consent(tx, id);
      await this.audit.record(tx, operator, 'node.repair', `epoch ${String(epoch)}`);
    });
  }

  async setAutomatic(operator: OperatorCaller, isAutomatic: boolean): Promise<void> {
    await this.db.write(async (tx) => {
      await this.proposal.setAutomatic(tx, isAutomatic);
      await this.audit.record(tx, operator, 'node.automatic-repair', isAutomatic ? 'on' : 'off');
    });
  }

  async #findingsOf(membership: Membership | null, comparison: Stored<'comparison'> | null): Promise<Findings> {
    const isCurrent = comparison !== null && comparison.configId === membership?.current.id;
    return {
      damaged: await this.marks.countAll(),
      incompleteRecords: await this.histories.countLocked(),
      replication: isCurrent ? comparison.view : null,
    };
  }

  async #showRepair(membership: Membership | null): Promise<BackupHealthResponse['repair']> {
    const isAutomatic = await this.proposal.isAutomatic();
    const plan = membership === null ? null : await this.proposal.plan(membership);
    const { stage = 'none', automaticAt = null, waitingFor = [] } = plan ?? {};
    const problem = stage === 'agreed' ? await this.state.find('repair-problem') : null;
    const own = membership && this.federation.self(membership).index;
    const agreedBy = (membership?.current.guardians ?? [])
      .map(({ index }) => index)
      .filter((index) => index !== own && !waitingFor.includes(index));
    return { stage, isAutomatic, automaticAt, waitingFor: stage === 'none' ? [] : [...waitingFor], agreedBy, problem };
  }
}
