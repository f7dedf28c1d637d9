import { Injectable } from '@nestjs/common';
import type { BackupHealthAnswer, Membership } from '@wardkeep/protocol';
import { AuditTrail } from '../../../platform/audit/audit-trail.js';
import { Database } from '../../../platform/database/database.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { DamageMarks } from '../../enrolment/damage-marks.js';
import { PendingHistories } from '../../enrolment/pending-histories.js';
import { FederationService } from '../../federation-core/federation.service.js';
import { ActingGate } from '../../peers/acting-gate.js';
import { HealthState } from './health-state.js';
import { RepairProposal } from './repair-proposal.js';
import { ScrubWorker } from './scrub.worker.js';

/** Backup health reports and repair actions for operators. */
@Injectable()
export class HealthService {
  constructor(
    private readonly db: Database,
    private readonly audit: AuditTrail,
    private readonly federation: FederationService,
    private readonly gate: ActingGate,
    private readonly state: HealthState,
    private readonly marks: DamageMarks,
    private readonly histories: PendingHistories,
    private readonly scrubs: ScrubWorker,
    private readonly proposal: RepairProposal,
  ) {}

  async show(): Promise<BackupHealthAnswer> {
    const found = await this.federation.find();
    const membership = found !== null && this.federation.findSelf(found.current) !== null ? found : null;
    const scrub = await this.state.find('scrub');
    const comparison = await this.state.find('comparison');
    const isCurrent = comparison !== null && comparison.configId === membership?.current.id;
    return {
      isChecking: membership !== null && scrub !== null && scrub.run !== comparison?.afterRun,
      scrub: scrub && {
        startedAt: scrub.startedAt,
        finishedAt: scrub.finishedAt,
        checked: scrub.checked,
        total: scrub.total,
        found: scrub.found,
      },
      damaged: await this.marks.countAll(),
      incompleteRecords: await this.histories.countLocked(),
      replication: isCurrent ? comparison.view : null,
      repair: await this.#showRepair(membership),
    };
  }

  /** @throws ProblemError NOT_SEALED, FEDERATION_MOVED; NOT_ACTING while this node waits for its shares of a reshare. */
  async scrub(operator: OperatorCaller): Promise<void> {
    this.federation.self(await this.federation.current());
    if (this.federation.lacksParts) await this.gate.ensure();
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

  async #showRepair(membership: Membership | null): Promise<BackupHealthAnswer['repair']> {
    const isAutomatic = await this.proposal.isAutomatic();
    const plan = membership === null ? null : await this.proposal.plan(membership);
    const { stage = 'none', automaticAt = null, waitingFor = [] } = plan ?? {};
    const problem = stage === 'agreed' ? await this.state.find('repair-problem') : null;
    return { stage, isAutomatic, automaticAt, waitingFor: stage === 'none' ? [] : [...waitingFor], problem };
  }
}
