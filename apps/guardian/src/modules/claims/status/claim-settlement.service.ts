import { Injectable, type OnModuleInit } from '@nestjs/common';
import { isFinalClaimStatus, requireClaimTransition, type ClaimState } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { DamageMarkService } from '../../backups/storage/damage-mark.service.js';
import { PendingRecordService } from '../../backups/storage/pending-record.service.js';
import { AgreedClockService } from '../../peers/agreed-clock.service.js';
import { ClaimKindRegistry } from '../claim-kind.registry.js';
import { ClaimNotifier } from '../claim-notifier.js';
import { ClaimRepository, type ClaimRow } from '../claim.repository.js';
import type { ClaimSnapshot } from './claim-snapshot.js';
import { ClaimStatusService } from './claim-status.service.js';
import { OverrideQuorumService } from './override-quorum.service.js';

const DEFERRED = 'settle-claim';

/** Updates a claim's stored status. Every transaction that adds a statement about a claim calls {@link settle}. */
@Injectable()
export class ClaimSettlementService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly claims: ClaimRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly pending: PendingRecordService,
    private readonly marks: DamageMarkService,
    private readonly overrideQuorums: OverrideQuorumService,
    private readonly kinds: ClaimKindRegistry,
    private readonly notifier: ClaimNotifier,
    private readonly agreedClock: AgreedClockService,
  ) {}

  onModuleInit(): void {
    this.agreedClock.register(DEFERRED, async ({ destination }) => {
      await this.db.write((tx) => this.settle(tx, destination));
    });
  }

  /**
   * Evaluates the claim and stores the result. Re-evaluates only after an override or a statement signed here.
   *
   * @returns Whether the stored status or dates changed.
   */
  async settle(tx: Tx, claimId: string): Promise<boolean> {
    const wasAgreed = (await this.agreedClock.find()) !== null;
    let snapshot = await this.claimStatus.get(tx, claimId);
    if (await this.overrideQuorums.settle(tx, snapshot)) snapshot = await this.claimStatus.get(tx, claimId);
    const kind = this.kinds.get(snapshot.claim.kind);
    if ((await kind.beforeStatusUpdate?.(tx, snapshot)) === true) snapshot = await this.claimStatus.get(tx, claimId);
    for (const manifestId of snapshot.damaged) await this.marks.markUnreadable(tx, manifestId);
    const { claim, facts, state } = snapshot;
    if (claim.admitted_at === null && facts.admittedAt !== null)
      await this.claims.admit(tx, claim.claim_id, facts.admittedAt);
    // An expiry is final and each notification is sent once, so both need an agreed time around the evaluation.
    const isAgreed = wasAgreed && (await this.agreedClock.find()) !== null;
    const isKnown = (isAgreed || state.status !== 'expired') && !isExpiryUnknown(snapshot);
    const hasMoved = isKnown && (await this.move(tx, claim, state));
    await this.overrideQuorums.summarize(tx, snapshot);
    await kind.afterStatusUpdate?.(tx, snapshot);
    await (isAgreed ? this.notifier.notifyDue(tx, snapshot) : this.agreedClock.defer(tx, DEFERRED, claimId));
    return hasMoved;
  }

  /** Queues {@link settle}. Calls that arrive before it runs share it. */
  settleLater(tx: Tx, claimId: string): Promise<void> {
    return this.agreedClock.defer(tx, DEFERRED, claimId);
  }

  /** Marks the claim as released, which is permanent. The snapshot must come from the same transaction. */
  async release(tx: Tx, before: ClaimSnapshot, manifestId: string): Promise<void> {
    const snapshot = await this.claimStatus.afterRelease(tx, before, manifestId);
    await this.move(tx, snapshot.claim, snapshot.state);
    await this.notifier.notifyDue(tx, { ...snapshot, claim: { ...snapshot.claim, status: 'released' } });
  }

  /** Returns the final status and the expiry for a claim that other guardians report as closed. */
  async findEnding(tx: Tx, claimId: string): Promise<Pick<ClaimState, 'status' | 'expiresAt'>> {
    const { claim, state } = await this.claimStatus.get(tx, claimId);
    const isEarly = ({ status }: Pick<ClaimState, 'status'>) => status === 'rejected' || status === 'withdrawn';
    if (isEarly(claim)) return { status: claim.status, expiresAt: claim.expires_at };
    return { status: isEarly(state) ? state.status : 'expired', expiresAt: state.expiresAt };
  }

  private async move(tx: Tx, claim: ClaimRow, state: ClaimState): Promise<boolean> {
    const isSame =
      state.status === claim.status && state.approvedAt === claim.approved_at && state.expiresAt === claim.expires_at;
    // A released claim stays released, but its expiry moves: other backups may be waiting, and erasure must wait.
    const staysReleased = claim.status === 'released' && state.status === 'released';
    if (isSame || (isFinalClaimStatus(claim.status) && !staysReleased)) return false;
    // A peer delivered the claim late, and the statements that keep it alive may follow.
    if (state.status === 'expired' && claim.approved_at === null && this.clock.now() <= claim.expires_at) return false;
    if (state.status !== claim.status) requireClaimTransition(claim.status, state.status);
    const closedAt = isFinalClaimStatus(state.status) ? (claim.closed_at ?? this.clock.now()) : null;
    if (!(await this.claims.move(tx, claim.claim_id, claim.status, state, closedAt)))
      throw new Error('claim status changed during the transaction');
    // A backup that this node lacks may have a longer waiting period, so the other guardians must confirm the expiry.
    if (state.status === 'expired' && state.approvedAt !== null)
      await this.pending.add(tx, { kind: 'claim', id: claim.claim_id }, claim.claim_id);
    return true;
  }
}

/** An approved claim's lifetime depends on its backups, which are unknown until its identity has been checked. */
const isExpiryUnknown = ({ claim, ballot, tally, state }: ClaimSnapshot): boolean =>
  state.status === 'expired' &&
  claim.identity_status === 'pending' &&
  ballot.config.size.hasApprovalQuorum(tally.approvals.keys());
