import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { ClaimInstanceRequest, ClaimInstanceResponse, NewInstanceView } from '@wardkeep/operator';
import { acknowledgedAt, type Membership } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { defineProblems } from '../../../platform/problem/index.js';
import { RollbackService } from '../../../platform/rollback/rollback.service.js';
import type { RepeatingTask } from '../../../platform/tasks/repeating-task.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { FederationService } from '../../membership/federation.service.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { type OwnInstanceClaim, InstanceClaimService } from './instance-claim.service.js';

const reject = defineProblems({
  /** The node must first catch up with the guardians in `missing`. */
  NOT_CAUGHT_UP: 409,
  /** The node was neither restored nor rolled back, so it has no instance to claim. */
  NOT_PUT_BACK: 409,
  /** This node's share file or database predates a reshare, so it lacks the current epoch's keys. */
  OWN_KEYS_OUTDATED: 409,
});
const EVERY_MS = 2000;
const IDLE_MS = 60_000;

/**
 * Makes a restored or rolled-back node ready again (docs/protocol/membership.md). It claims the guardian's next
 * generation, collects acknowledgements, and then pulls from the acknowledging guardians to learn what it had signed
 * before.
 */
@Injectable()
export class OwnInstanceWorker implements OnApplicationBootstrap {
  readonly #task: RepeatingTask;
  /** The mark at which this process first saw each acknowledgement. Only a pull that began later is complete. */
  readonly #seen = new Map<string, number>();

  constructor(
    private readonly db: Database,
    private readonly rollback: RollbackService,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly peers: PeerClient,
    private readonly claims: InstanceClaimService,
    private readonly audit: AuditRepository,
    @Inject(LOG) private readonly log: Log,
    taskRegistry: TaskRegistry,
  ) {
    this.#task = taskRegistry.create({
      work: (signal) => this.work(signal),
      everyMs: () => (this.rollback.isRolledBack ? EVERY_MS : IDLE_MS),
      retryMs: EVERY_MS,
      onFailure: (error) => this.log.error({ err: error }, 'cannot advance the instance claim'),
    });
  }

  async onApplicationBootstrap(): Promise<void> {
    this.rollback.onRollback(() => {
      this.federation.refreshInBackground();
      this.#task.poke(EVERY_MS);
    });
    this.federation.onChanged(() => this.#task.poke());
    // The membership was loaded before the rollback was detected.
    if (this.rollback.isRolledBack) await this.federation.refresh();
    this.#task.poke(EVERY_MS);
  }

  /** Takes the next step, if the node is rolled back. */
  async work(signal?: AbortSignal): Promise<void> {
    if (!this.rollback.isRolledBack) return;
    const claimId = (await this.rollback.findNote())?.claimId;
    await this.rollback.reload();
    await this.step(claimId, signal);
  }

  /** @param claimId - In the rollback note when the step began; undefined without a note. */
  private async step(claimId: string | null | undefined, signal?: AbortSignal): Promise<void> {
    // Another process of this guardian may have finished.
    if (!this.rollback.isRolledBack) return;
    const membership = await this.federation.find();
    // Without a federation the node has signed nothing on which it could equivocate.
    if (membership === null) return this.release();
    if (this.federation.findSelf(membership.current) === null || !this.readiness.hasCaughtUp(membership)) return;
    const claim = (await this.claims.find(membership)) ?? (await this.claimAutomatically(membership, claimId));
    if (claim === null || claim.isOvertaken) return;
    if (!claim.isInForce) return this.submitToPeers(claim, membership, signal);
    const waiting = claim.acknowledged.filter(
      (index) => !this.readiness.hasPulledSince(index, this.seenAt(claim, index)),
    );
    for (const index of waiting) this.readiness.requestPull(index);
    const hasPulled = claim.acknowledged.length - waiting.length >= claim.needed;
    if (hasPulled && (await this.readiness.catchUpRecords(signal))) await this.release();
  }

  /** Reports progress. Returns null if the node has nothing to claim, or another machine has replaced it. */
  async describe(membership: Membership): Promise<NewInstanceView | null> {
    if (!this.rollback.isRolledBack) return null;
    const claim = await this.claims.find(membership);
    if (claim === null ? await this.isTaken(membership) : claim.isOvertaken) return null;
    const missing = claim === null ? this.readiness.missing(membership) : this.pendingGuardians(claim, membership);
    return {
      isRestored: ((await this.rollback.findNote())?.restoredAt ?? null) !== null,
      generation: claim?.generation ?? null,
      acknowledged: [...(claim?.acknowledged ?? [])],
      needed: claim?.needed ?? membership.size.acknowledgementsFor(false),
      isSplit: claim?.isSplit ?? false,
      isDeclared: claim?.isDeclared ?? false,
      missing: [...missing],
      ...(await this.describeDeadlock(claim, membership)),
    };
  }

  /** Restored nodes do not acknowledge each other, so too many of them would wait for ever. */
  private async describeDeadlock(
    claim: OwnInstanceClaim | null,
    membership: Membership,
  ): Promise<Pick<NewInstanceView, 'alsoWaiting' | 'needsDeclaration'>> {
    if (claim === null || claim.isDeclared) return { alsoWaiting: [], needsDeclaration: false };
    const waiting = await this.claims.listWaiting(membership);
    const alsoWaiting = this.pendingGuardians(claim, membership).filter((index) => waiting.has(index));
    const able = membership.current.guardians.length - 1 - alsoWaiting.length;
    return { alsoWaiting, needsDeclaration: able < claim.needed };
  }

  /**
   * Claims a new instance at an operator's request. This is needed when another machine claims the same generation or
   * has replaced this one, or when too few guardians are left.
   *
   * @throws ProblemError NOT_PUT_BACK if there is nothing to claim; NOT_CAUGHT_UP with the missing guardians;
   *   OWN_KEYS_OUTDATED; FEDERATION_MOVED if its guardian has left; NOT_SEALED.
   */
  async claim(operator: OperatorCaller, { formerDestroyed }: ClaimInstanceRequest): Promise<ClaimInstanceResponse> {
    const membership = await this.federation.current();
    if (this.federation.findOutdatedEpoch(membership) !== null)
      throw reject('OWN_KEYS_OUTDATED', "this node's keys are from before a reshare");
    this.federation.self(membership);
    if (!this.rollback.isRolledBack && !this.federation.isSuperseded)
      throw reject('NOT_PUT_BACK', 'this node is already the active instance of its guardian');
    if (!this.readiness.hasCaughtUp(membership)) {
      const missing = this.readiness.missing(membership);
      const detail = `node must first catch up with other guardians, missing ${missing.join(', ')}: if they have moved, enter a new address with guardian find-peer`;
      throw reject('NOT_CAUGHT_UP', detail, { missing: [...missing] });
    }
    const generation = await this.db.write(async (tx) => {
      await this.audit.record(tx, operator, 'node.claim-instance', formerDestroyed ? 'former destroyed' : '');
      return this.claims.create(tx, membership, formerDestroyed);
    });
    await this.federation.refresh();
    return { generation };
  }

  /** A replaced machine never claims automatically, unless an operator has restored it since. */
  private async claimAutomatically(
    membership: Membership,
    claimId: string | null | undefined,
  ): Promise<OwnInstanceClaim | null> {
    if (await this.isTaken(membership)) return null;
    await this.db.write(async (tx) => {
      // Another process of this guardian may have claimed, or even finished, in the meantime.
      if ((await this.rollback.findNote(tx))?.claimId === claimId) await this.claims.create(tx, membership, false);
    });
    await this.federation.refresh();
    return this.claims.find(membership);
  }

  /**
   * Whether another machine has replaced this one since its last restore. Restores that are closer together than the
   * clock skew can be misordered; the operator then chooses the machine.
   */
  private async isTaken({ current, instances }: Membership): Promise<boolean> {
    if (!this.federation.isSuperseded) return false;
    const self = this.federation.findSelf(current);
    const times = instances
      .filter(({ epoch, index }) => epoch === current.epoch && index === self?.index)
      .map(acknowledgedAt);
    const restoredAt = (await this.rollback.findNote())?.restoredAt ?? null;
    return restoredAt === null || Math.max(...times) > restoredAt;
  }

  /** Uses the public relay endpoint, because peers may no longer accept this node's key. */
  private async submitToPeers(claim: OwnInstanceClaim, membership: Membership, signal?: AbortSignal): Promise<void> {
    await Promise.all(
      this.pendingGuardians(claim, membership).map(async (index) => {
        await this.peers.submit(index, [claim.text], { signal }).catch((error: unknown) => {
          this.log.debug({ err: error, peer: index }, 'cannot send the instance claim to a peer');
        });
        this.readiness.requestPull(index);
      }),
    );
  }

  /** Other guardians that have not acknowledged the claim yet. */
  private pendingGuardians({ acknowledged }: OwnInstanceClaim, membership: Membership): readonly number[] {
    const { index: own } = this.federation.ownPosition(membership);
    const indexes = membership.current.guardians.map(({ index }) => index);
    return indexes.filter((index) => index !== own && !acknowledged.includes(index));
  }

  private seenAt(claim: OwnInstanceClaim, index: number): number {
    const key = `${claim.id}/${index}`;
    const seen = this.#seen.get(key) ?? this.readiness.mark();
    this.#seen.set(key, seen);
    return seen;
  }

  private async release(): Promise<void> {
    await this.db.write((tx) => this.rollback.release(tx));
    await this.federation.refresh();
    this.log.info('ready as a new instance of this guardian');
  }
}
