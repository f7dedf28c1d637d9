import { Inject, Injectable } from '@nestjs/common';
import {
  Membership,
  type ReshareRecord,
  type SealedConfig,
  type StatementId,
  verifyCommitCertificate,
  parseGuardianIndex,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { ConfigRepository } from '../../membership/config.repository.js';
import { EpochTransitionService } from '../../membership/epoch-transition.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { FreezeService } from '../../membership/freeze.service.js';
import { MembershipRepository } from '../../membership/membership.repository.js';
import { ReshareBatchRepository } from '../state/reshare-batch.repository.js';

/** Applies the outcome of a reshare on this node: enters the next epoch, aborts, or halts. */
@Injectable()
export class TransitionService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly configs: ConfigRepository,
    private readonly memberships: MembershipRepository,
    private readonly epochs: EpochTransitionService,
    private readonly batches: ReshareBatchRepository,
    private readonly freeze: FreezeService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  /** Stores the agreed successor config, whose guardians become peers. */
  async storeSuccessor({ id }: ReshareRecord, agreed: SealedConfig): Promise<void> {
    await this.db.write(async (tx) => {
      await this.configs.insertAgreed(tx, agreed, this.clock.now());
      await this.memberships.markParts(tx, id, this.federation.findSelf(agreed) !== null);
    });
    await this.federation.refresh();
  }

  /** Verifies the commit certificate and makes the successor config current. */
  async enterEpoch(record: ReshareRecord, agreed: SealedConfig): Promise<void> {
    const texts = (record.certificate?.votes ?? []).map(({ text }) => text);
    const { chain, instances, own } = await this.federation.current();
    // A settlement may be signed by a guardian that was restored after the proposal.
    const certificate = verifyCommitCertificate(texts, record.membership.with({ instances }), agreed);
    const next = new Membership({ chain: [...chain, { config: agreed, certificate }], instances, own });
    const self = this.federation.findSelf(agreed);
    await this.epochs.enter(next, async (tx) => {
      await this.#unfreeze(tx, record.id);
      if (self === null || record.isServed(parseGuardianIndex(self.index))) return;
      // Any shares that this node prepared belong to a different course than the decided one.
      await this.batches.drop(tx, record.id);
      await this.memberships.markParts(tx, record.id, true);
    });
    this.log.info({ epoch: agreed.epoch, reshareId: record.id }, 'entered the next epoch');
  }

  /**
   * Resumes the old epoch, even if this node had left it: data at rest still decrypts, because it holds both epochs'
   * keys. Prepared shares are kept for a while, because operators can still settle on a commit.
   *
   * @returns Whether there was anything to abort.
   */
  async abort({ id, proposal, membership: { current: before } }: ReshareRecord): Promise<boolean> {
    const { id: configId } = proposal.successor;
    const { current, agreed } = await this.federation.current();
    // A newcomer has no epoch to return to, and waits for another invitation.
    const isStaying = this.federation.findSelf(before) !== null;
    const isPrepared = current.id === configId || (isStaying && agreed?.id === configId);
    if (!isPrepared && (await this.freeze.find()) !== id) return false;
    await this.db.write(async (tx) => {
      await this.configs.markAgreed(tx, configId);
      if (isStaying) await this.configs.dropAgreed(tx, configId);
      await this.memberships.mark(tx, `aborted/${id}`);
      await this.#unfreeze(tx, id);
    });
    await this.federation.refresh();
    this.log.info({ reshareId: id }, 'reshare was aborted');
    return true;
  }

  /**
   * Freezes this node in the old epoch until operators settle a dispute. All guardians can communicate in that epoch,
   * and either settlement remains possible.
   */
  async halt({ id, proposal: { successor } }: ReshareRecord): Promise<void> {
    const { current } = await this.federation.current();
    if (current.id !== successor.id && (await this.freeze.find()) === id) return;
    await this.db.write(async (tx) => {
      await this.configs.markAgreed(tx, successor.id);
      await this.memberships.mark(tx, `halted/${id}`);
      await this.freeze.begin(tx, id);
    });
    await this.federation.refresh();
    this.log.warn({ reshareId: id }, 'reshare has conflicting decisions: operators must settle it');
  }

  /** Ends the freeze if it belongs to this reshare. */
  async #unfreeze(tx: Tx, reshareId: StatementId): Promise<void> {
    if ((await this.freeze.find(tx)) === reshareId) await this.freeze.end(tx);
  }
}
