import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { cutoffOf, findEffectiveVote } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementService } from '../../statements/statement.service.js';
import { ClaimRepository } from '../claim.repository.js';
import { ClaimFactsService } from '../status/claim-facts.service.js';

const EVERY_MS = 30_000;
/** Claims vouched on per transaction. */
const BATCH = 50;

/**
 * Vouches for this guardian's votes on live claims after an epoch transition, so that they count in the new epoch. This
 * is not part of the transition itself: a node that is not ready yet may have lost its own revocation of an approval.
 */
@Injectable()
export class VouchWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  constructor(
    private readonly db: Database,
    @Inject(LOG) log: Log,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly claims: ClaimRepository,
    private readonly facts: ClaimFactsService,
    private readonly intake: StatementService,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.vouch(),
      everyMs: EVERY_MS,
      onFailure: (error) => log.error({ err: error }, 'vouching for votes of earlier epochs failed'),
    });
  }

  onApplicationBootstrap(): void {
    this.federation.onChanged(() => this.#task.poke());
  }

  /** Once the node is ready, vouches on every claim that this guardian has not signed with its current key. */
  async vouch(): Promise<void> {
    if (!this.readiness.isReady) return;
    let done: number;
    do done = await this.db.write((tx) => this.#vouchOnSome(tx));
    while (done === BATCH);
  }

  /** @returns The number of claims processed. */
  async #vouchOnSome(tx: Tx): Promise<number> {
    const membership = await this.federation.current();
    const self = this.federation.findSelf(membership.current);
    if (self === null) return 0;
    const { signingKey } = this.federation.ownPosition(membership);
    // No earlier approval can count in a config that has a cutoff of its own, so an operator must approve again.
    const { current, chain } = membership;
    const decision = current.epoch > 1 && cutoffOf(current, chain, null).epoch === current.epoch ? 'reject' : null;
    const claimIds = await this.claims.listToVouchOn(tx, self.index, signingKey, { decision, limit: BATCH });
    for (const claimId of claimIds) {
      const { votes } = await this.facts.of(tx, claimId);
      const vote = findEffectiveVote(
        votes.map((known) => known.vote),
        self.index,
      );
      if (vote === null) throw new Error('own vote on the claim is missing');
      const { id: voteId, body } = vote.statement;
      const statement = await this.federation.sign('vouch', { claimId: body.claimId, voteId });
      await this.intake.take(tx, { statement, origin: 'self' });
    }
    return claimIds.length;
  }
}
