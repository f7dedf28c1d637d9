import { Injectable } from '@nestjs/common';
import {
  type CheckInviteRequest,
  type CheckInviteResponse,
  hasHoldLapsed,
  LIMITS,
  verifyInviteUse,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { fromInput, ProblemError } from '../../../platform/problem/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { OwnerRepository } from '../storage/owner.repository.js';
import { QuotaService } from '../storage/quota.service.js';
import { inviteHeld, InviteHoldService, isUsedUp } from './invite-hold.service.js';

type Status = CheckInviteResponse['status'];

/** A version that was staged this recently is probably about to be committed, and then the answer is final. */
const COMMIT_DUE_MS = 10_000;
/** Bounds the memory. Further devices go ahead without a turn. */
const MAX_TURNS = 10_000;

/**
 * Lets no more devices go on to stage than an invite has uses left (docs/protocol/membership.md#uses). A turn admits nobody and
 * staging needs none, so turns are kept only in memory, and those who know the invite's key can take one without a proof.
 */
@Injectable()
export class InviteTurnService {
  /** By token key and owner key, in the order in which they end. */
  readonly #turns = new Map<string, { readonly tokenKey: string; readonly ownerKey: string; readonly until: number }>();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly owners: OwnerRepository,
    private readonly quotas: QuotaService,
    private readonly holds: InviteHoldService,
  ) {}

  /** @throws ProblemError INVITE_HELD, SIGNATURE_INVALID, and as `QuotaService.requireOpenInvite`. */
  async check({ tokenKey, turn }: CheckInviteRequest): Promise<Status> {
    if (turn === undefined) return this.requireOpen(tokenKey);
    const { ownerKey, tokenSignature, isLeaving } = turn;
    if (isLeaving === true) this.end(tokenKey, ownerKey);
    if (isLeaving === true || (await this.owners.isKnown(this.db, ownerKey))) return 'open';
    const verify = async () => {
      const { federationId } = await this.federation.current();
      return fromInput(() => verifyInviteUse({ tokenKey, tokenSignature }, federationId, ownerKey));
    };
    try {
      return await this.holds.withUse(tokenKey, verify, () => this.take(tokenKey, ownerKey));
    } catch (error) {
      if (!(error instanceof ProblemError && error.code === 'INVITE_HELD')) throw error;
      const holds = await this.holds.list(tokenKey);
      // Without any hold, the last one has just been committed, which the next request will say.
      if (holds.length === 0 || holds.some(({ stagedAt }) => this.clock.now() < stagedAt + COMMIT_DUE_MS))
        return 'wait';
      throw error;
    }
  }

  end(tokenKey: string, ownerKey: string): void {
    this.#turns.delete(`${tokenKey} ${ownerKey}`);
  }

  private async requireOpen(tokenKey: string): Promise<Status> {
    try {
      await this.quotas.requireOpenInvite(this.db, tokenKey);
    } catch (error) {
      const holds = isUsedUp(error) ? await this.holds.list(tokenKey) : [];
      if (holds.length === 0) throw error;
      if (!holds.some(({ stagedAt }) => hasHoldLapsed(stagedAt, this.clock.now()))) throw inviteHeld();
    }
    return 'open';
  }

  private async take(tokenKey: string, ownerKey: string): Promise<Status> {
    // A device may stage, which ends its turn, after the uses have been read.
    const before = this.listKeys(tokenKey);
    const left = await this.quotas.requireOpenInvite(this.db, tokenKey);
    const others = new Set([...before, ...this.listKeys(tokenKey)]);
    const hasTurn = others.delete(ownerKey);
    if (!hasTurn && others.size >= left) return 'wait';
    this.end(tokenKey, ownerKey);
    const until = performance.now() + LIMITS.inviteTurnSeconds * 1000;
    if (this.#turns.size < MAX_TURNS) this.#turns.set(`${tokenKey} ${ownerKey}`, { tokenKey, ownerKey, until });
    return 'open';
  }

  /** The owner keys that have a turn. */
  private listKeys(tokenKey: string): string[] {
    for (const [name, { until }] of this.#turns) {
      if (performance.now() < until) break;
      this.#turns.delete(name);
    }
    return [...this.#turns.values()].filter((turn) => turn.tokenKey === tokenKey).map(({ ownerKey }) => ownerKey);
  }
}
