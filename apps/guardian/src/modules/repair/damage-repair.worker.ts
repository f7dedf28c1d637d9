import { setImmediate } from 'node:timers/promises';
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { FOUNDING_EPOCH, backupIdField } from '@wardkeep/protocol/internal';
import { LOG, type Log } from '../../platform/logging/logger.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { Database } from '../../platform/database/index.js';
import { DamageMarkService, type MarkKind } from '../backups/storage/damage-mark.service.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { PolicyIntegrityService } from '../backups/policies/policy-integrity.service.js';
import { FederationService } from '../membership/federation.service.js';
import { ReplicationLeaseService } from '../replication/replication-lease.service.js';
import { EvidenceTransferService } from '../records/evidence-transfer.service.js';
import { ReportClient } from '../records/report.client.js';
import { EvidenceRepository } from '../claims/evidence/evidence.repository.js';
import { DamageCheckService, evidenceKeyOf } from './damage-check.service.js';
import { ReplicaRepairService } from './replica-repair.service.js';
import { HealthClient } from './health.client.js';

const EVERY_MS = 6 * 3_600_000;
/** Debounced, because damage is found in bursts. */
const DEBOUNCE_MS = 5000;
const PAGE = 100;

/** Repairs marked items from peers' copies, verifies them again, and clears the marks of intact or erased items. */
@Injectable()
export class DamageRepairWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  readonly #queue = new SerialQueue();

  constructor(
    private readonly marks: DamageMarkService,
    private readonly checks: DamageCheckService,
    private readonly replicas: ReplicaRepairService,
    private readonly db: Database,
    private readonly client: HealthClient,
    private readonly reports: ReportClient,
    private readonly backups: BackupRepository,
    private readonly policies: PolicyIntegrityService,
    private readonly files: EvidenceTransferService,
    private readonly evidence: EvidenceRepository,
    private readonly lease: ReplicationLeaseService,
    private readonly federation: FederationService,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: async (signal) => {
        if (await this.lease.isHeld()) await this.run(signal);
      },
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'damage repair failed'),
    });
  }

  onApplicationBootstrap(): void {
    this.marks.onMarked(() => this.#task.poke(DEBOUNCE_MS));
    let known = 0;
    this.federation.onChanged(({ current }) => {
      // A reshare replaces damaged shares, whose marks would otherwise stay until the next pass.
      const epoch = this.federation.lacksParts ? 0 : current.epoch;
      if (epoch > known && epoch > FOUNDING_EPOCH) this.#task.poke();
      known = epoch;
    });
    this.#task.poke(EVERY_MS);
  }

  /** One pass over all marks. */
  run(signal?: AbortSignal): Promise<void> {
    return this.#queue.run(async () => {
      for (const kind of ['version', 'evidence'] as const) {
        for (let ids = await this.marks.page(kind, '', PAGE); ids.length > 0;) {
          for (const id of ids) {
            signal?.throwIfAborted();
            if (!(await this.checks.isPossible())) return;
            await this.#repair(kind, id);
            await setImmediate();
          }
          ids = await this.marks.page(kind, ids.at(-1) ?? '', PAGE);
        }
      }
    });
  }

  /** Repeats while it makes progress, because a repaired manifest can reveal further damage. */
  async #repair(kind: MarkKind, id: string): Promise<void> {
    const seen = new Set<string>();
    for (;;) {
      const { damage } = await this.checks.check(kind, id);
      if (damage.length === 0) return this.marks.clear(kind, id);
      if (seen.has(damage.join())) return this.marks.mark(kind, id, damage);
      seen.add(damage.join());
      try {
        await (kind === 'version' ? this.replicas.repairVersion(id, damage) : this.#repairEvidence(id));
        if (damage.includes('policy') || damage.includes('plan-key')) await this.#repairPolicies(id);
      } catch (error) {
        // The mark stays, and the other items are still repaired.
        this.log.error({ err: error, kind, id }, 'failed to repair a damaged item');
      }
    }
  }

  /** Replaces damaged policies and plan keys with those in the peers' reports on the backup. */
  async #repairPolicies(manifestId: string): Promise<void> {
    const row = await this.backups.findCommitted(this.db, manifestId);
    if (row === null) return;
    const { current: config } = await this.federation.current();
    const subject = { kind: 'backup', id: backupIdField.parse(row.backup_id) } as const;
    const reports = await this.reports.reports(await this.client.listPeers(), [subject], { config });
    const entries = (reports.get(subject.id) ?? []).flatMap((report) => report.entries);
    await this.policies.restore(manifestId, entries, config.epoch);
  }

  /** Replaces a damaged evidence file with a peer's copy that matches its digest. */
  async #repairEvidence(id: string): Promise<void> {
    const [claimId, digest] = evidenceKeyOf(id);
    const file = (await this.evidence.list(this.db, claimId)).find((each) => each.digest === digest);
    if (file === undefined) return;
    const peers = await this.client.listPeers();
    const content = await this.files.download({ claimId, file, peers }, (copy) => copy.content);
    if (content === null) return;
    await this.db.write((tx) => this.evidence.replace(tx, claimId, digest, content));
    this.log.info({ claimId, digest }, 'evidence was restored from a peer');
  }
}
