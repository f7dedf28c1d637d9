import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import { hasGuardian, type Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database, type Tx } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { NODE_KEY_KINDS } from '../../platform/keystore/node-key.repository.js';
import { Pacer } from '../../platform/tasks/pacer.js';
import { type EpochContents, HoldsEpochContents } from './epoch-contents.js';
import { FederationService } from './federation.service.js';
import { MembershipRepository } from './membership.repository.js';

/** Maximum rows of one kind that are re-encrypted in one transaction. */
const BATCH = 100;

/**
 * Moves this node into the epoch that a commit certificate has made current, and erases past epochs. The reshare module
 * prepares the new keys and parts beforehand, and decides when to erase.
 */
@Injectable()
export class EpochTransitionService implements OnApplicationBootstrap {
  private readonly beforeErasing: (() => Promise<void>)[] = [];

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly memberships: MembershipRepository,
    private readonly federation: FederationService,
    private readonly discovery: DiscoveryService,
  ) {}

  /** Completes the erasure of a guardian that left under a release which erased only keys and parts. */
  async onApplicationBootstrap(): Promise<void> {
    const membership = await this.federation.find();
    const last = membership === null ? null : this.findDepartedEpoch(membership);
    if (last === null || this.keystore.opensEpoch(last)) return;
    await this.db.writeBulk((tx) => this.depart(tx));
    await this.db.scrub();
  }

  /**
   * Makes the newest config of a membership current on this node. Re-encryption is left to {@link eraseEpoch}, because
   * requests are blocked until this transition completes.
   *
   * @param next - A verified membership whose last step has a certificate.
   * @param alongside - Further writes for the same transaction.
   */
  async enter(next: Membership, alongside?: (tx: Tx) => Promise<void>): Promise<void> {
    await this.db.write(async (tx) => {
      await this.memberships.addSuccessor(tx, next, this.clock.now());
      await alongside?.(tx);
    });
    await this.federation.refresh();
  }

  /** Registers work that {@link eraseEpoch} waits for, because it needs data that a departed guardian erases. */
  onBeforeErasing(work: () => Promise<void>): void {
    this.beforeErasing.push(work);
  }

  /**
   * Erases this node's keys of a past epoch, which makes that epoch's data unreadable. A departed guardian also deletes
   * all backup and personal data, but keeps its last signing key, by which peers identify it.
   *
   * @throws Error if the epoch is not over.
   */
  async eraseEpoch(epoch: number): Promise<void> {
    const membership = await this.federation.current();
    if (epoch >= membership.current.epoch) throw new Error(`epoch ${epoch} is not over`);
    for (const work of this.beforeErasing) await work();
    await this.reencrypt(membership);
    if (this.federation.findSelf(membership.current) !== null)
      for (const contents of this.contents()) await contents.rescue?.(membership.current.epoch);
    const isLast = this.federation.ownPosition(membership).epoch === epoch;
    await this.db.writeBulk(async (tx) => {
      for (const contents of this.contents()) await contents.drop(tx, epoch);
      if (this.findDepartedEpoch(membership) === epoch) await this.depart(tx);
      await this.keystore.eraseEpochKeys(
        tx,
        epoch,
        isLast ? NODE_KEY_KINDS.filter((kind) => kind !== 'signing') : undefined,
      );
      await this.memberships.mark(tx, `erased/${epoch}`);
    });
    await this.federation.refresh();
  }

  /** The last epoch of a guardian that has left; null for any other node, even one that lacks the newest keys. */
  private findDepartedEpoch({ chain, current }: Membership): number | null {
    for (const { config } of chain.toReversed()) {
      const self = this.federation.findSelf(config);
      if (self !== null) return hasGuardian(current, self.index) ? null : config.epoch;
    }
    return null;
  }

  private async depart(tx: Tx): Promise<void> {
    for (const contents of this.contents()) await contents.depart?.(tx);
  }

  /** Does nothing on a departed guardian, which has no key of the current epoch and deletes its data instead. */
  private async reencrypt({ current }: Membership): Promise<void> {
    if (this.federation.findSelf(current) === null) return;
    const pacer = new Pacer();
    for (const contents of this.contents())
      while ((await this.db.write((tx) => contents.reencrypt(tx, current.epoch, BATCH))) > 0) await pacer.giveWay();
  }

  private contents(): readonly EpochContents[] {
    return this.discovery
      .getProviders()
      .filter((wrapper) => this.discovery.getMetadataByDecorator(HoldsEpochContents, wrapper) !== undefined)
      .map((wrapper) => wrapper.instance as EpochContents);
  }
}
