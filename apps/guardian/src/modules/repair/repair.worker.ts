import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { reshareRequest } from '@wardkeep/operator';
import type { Membership, RepairPlan, RepairSignal } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import type { OperatorCaller } from '../../platform/http/index.js';
import { LOG, type Log } from '../../platform/logging/logger.js';
import { ProblemError } from '../../platform/problem/index.js';
import type { RepeatingTask } from '../../platform/tasks/repeating-task.js';
import { SerialQueue } from '../../platform/tasks/serial-queue.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import { FederationService } from '../membership/federation.service.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { ProposalService } from '../reshare/proposal/proposal.service.js';
import { StatementStoreService } from '../statements/statement-store.service.js';
import { ReplicationLeaseService } from '../replication/replication-lease.service.js';
import { LostRenewalService } from './after-restore/lost-renewal.service.js';
import { HealthClient } from './health.client.js';
import { HealthStateRepository } from './health-state.repository.js';
import { RepairProposalService } from './repair-proposal.service.js';
import { TICK_MS } from './scrub.worker.js';

/** Debounced, so that a peer that keeps changing its signal causes little work. */
const DEBOUNCE_MS = 250;
/** The operator name that the audit trail records for this worker's signatures. */
const SIGNER: OperatorCaller = { kind: 'operator', name: 'backup repair', role: 'admin', via: 'console' };

/** Tells peers whether this guardian would sign a refresh, and signs one when `planRepair` says so. */
@Injectable()
export class RepairWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  readonly #queue = new SerialQueue();
  /** The signal that each peer last acknowledged. */
  readonly #sent = new Map<number, string>();

  constructor(
    private readonly db: Database,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly lease: ReplicationLeaseService,
    private readonly store: StatementStoreService,
    private readonly state: HealthStateRepository,
    private readonly client: HealthClient,
    private readonly proposal: RepairProposalService,
    private readonly reshares: ProposalService,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
    private readonly renewals: LostRenewalService,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.step(signal),
      everyMs: TICK_MS,
      retryMs: TICK_MS,
      onFailure: (error) => this.log.error({ err: error }, 'repair step failed'),
    });
  }

  onApplicationBootstrap(): void {
    this.proposal.onChanged(() => this.#task.poke(DEBOUNCE_MS));
    this.store.onNew(({ body }) => {
      if (body.type === 'reshare-proposal') this.#task.poke(DEBOUNCE_MS);
    });
    this.#task.poke(TICK_MS);
  }

  step(abort?: AbortSignal): Promise<void> {
    return this.#queue.run(async () => {
      const membership = await this.federation.find();
      if (membership === null || this.federation.findSelf(membership.current) === null) return;
      if (!this.readiness.isInformed || !(await this.lease.isHeld())) return;
      const { action, signal } = await this.proposal.plan(membership);
      await this.#broadcast(membership, signal, abort);
      const problem = action === null ? null : await this.#sign(action, membership);
      if (problem !== (await this.state.find('repair-problem')))
        await this.db.write((tx) => this.state.save(tx, 'repair-problem', problem));
    });
  }

  /** A signal that reports a need is always resent, because the peer may have been restored since. */
  async #broadcast({ current }: Membership, signal: RepairSignal, abort?: AbortSignal): Promise<void> {
    const body = { configId: current.id, ...signal };
    const text = JSON.stringify(body);
    const peers = (await this.client.listPeers()).filter((peer) => signal.hasNeed || this.#sent.get(peer) !== text);
    await Promise.all(
      peers.map(async (peer) => {
        const { cause } = await this.client.request(peer, 'repairSignal', body, abort);
        if (cause === null) this.#sent.set(peer, text);
      }),
    );
  }

  /** @returns The error code to show to operators if signing is rejected. The next step retries. */
  async #sign(action: NonNullable<RepairPlan['action']>, { size }: Membership): Promise<string | null> {
    const { recoverThreshold, approvalThreshold } = size;
    const request = reshareRequest.parse({ reason: 'routine', recoverThreshold, approvalThreshold });
    try {
      await this.renewals.requireNone();
      if (action.type === 'agree') await this.reshares.agree(SIGNER, action.reshareId);
      else await this.reshares.propose(SIGNER, request);
      return null;
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      this.log.warn({ err: error, action: action.type }, 'cannot sign the repair refresh yet');
      return error.code;
    }
  }
}
