import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import {
  type GuardianStatement,
  isGenerationNear,
  isProtocolError,
  type Membership,
  verifyInstanceClaim,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { MembershipRepository } from '../../membership/membership.repository.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { StatementStoreService } from '../../statements/statement-store.service.js';
import { StatementService } from '../../statements/statement.service.js';

type InstanceClaim = GuardianStatement<'instance-claim'>;

/** Retry interval for claims that could not be acknowledged on arrival. */
const EVERY_MS = 10_000;
/**
 * Maximum instances of one guardian that are acknowledged per day. Each stays in the membership, and a thief with the
 * share file could otherwise claim as fast as peers respond.
 */
const MAX_PER_DAY = 8;
const DAY_MS = 86_400_000;

/**
 * Acknowledges the instance claims of restored guardians (docs/protocol/membership.md): at most one per generation, and
 * none below a generation already acknowledged. From then on this node accepts no new statements from the earlier
 * instances.
 */
@Injectable()
export class AcknowledgementWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly memberships: MembershipRepository,
    private readonly readiness: ReadinessGuardService,
    private readonly statements: StatementRepository,
    private readonly store: StatementStoreService,
    @Inject(LOG) private readonly log: Log,
    private readonly intake: StatementService,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: () => this.acknowledge(),
      everyMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'cannot acknowledge instance claims'),
    });
  }

  onApplicationBootstrap(): void {
    this.store.onNew(({ body }) => {
      if (body.type === 'instance-claim') this.#task.poke();
    });
    this.#task.poke(EVERY_MS);
  }

  async acknowledge(): Promise<void> {
    const membership = await this.federation.find();
    if (membership === null || this.federation.findSelf(membership.current) === null) return;
    const rows = await this.statements.listOnFederation(this.db, 'instance-claim');
    const claims = rows.flatMap(({ text, signer_index: index, config_id: configId }) => {
      const known = rows.filter((row) => row.signer_index === index && row.config_id === configId).length;
      const claim = this.#read(text, membership);
      return claim !== null && isGenerationNear(claim.body.next, known) ? [claim] : [];
    });
    // Highest generation first, which makes acknowledging the lower ones unnecessary.
    for (const claim of claims.toSorted((a, b) => b.body.next - a.body.next))
      await this.db.write((tx) => this.#acknowledge(tx, claim));
  }

  /** Returns the verified claim if it can be acknowledged now, otherwise null. */
  #read(text: string, membership: Membership): InstanceClaim | null {
    try {
      const claim = verifyInstanceClaim(text, membership);
      const isOwn = claim.by.index === this.federation.ownPosition(membership).index;
      const isOfNow = claim.by.configId === membership.current.id;
      // A node that is not ready may have forgotten what it acknowledged. It abstains unless the former machine is
      // declared destroyed.
      const mayJudge = this.readiness.isReady || claim.body.formerDestroyed === true;
      return isOfNow && !isOwn && mayJudge ? claim : null;
    } catch (error) {
      // The claim was valid on arrival, but another instance has been acknowledged since.
      if (isProtocolError(error)) return null;
      throw error;
    }
  }

  async #acknowledge(tx: Tx, { id: claimId, by, body }: InstanceClaim): Promise<void> {
    const known = (await this.memberships.acknowledged(tx)).filter(({ index }) => index === by.index);
    const isLate = known.some(({ epoch, generation }) => epoch === by.epoch && generation >= body.next);
    const since = this.clock.now() - DAY_MS;
    if (isLate || known.filter(({ at }) => at > since).length >= MAX_PER_DAY) return;
    const { next, nextKey } = body;
    const fields = { claimId, guardianIndex: by.index, next, nextKey };
    const statement = await this.federation.sign('instance-acknowledgement', fields);
    await this.intake.take(tx, { statement, origin: 'self' });
    tx.afterCommit(() => {
      this.log.warn(
        { guardian: by.index, generation: next },
        'guardian was restored: its former machine is superseded',
      );
    });
  }
}
