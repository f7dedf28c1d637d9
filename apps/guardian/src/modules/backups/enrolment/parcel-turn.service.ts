import { Injectable } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { AbsentParcelRepository } from '../storage/absent-parcel.repository.js';

/** The holder with the lowest index delivers first. Each further holder waits this much longer for the receipt. */
const TURN_MS = 20_000;
/** Up to this size, duplicate deliveries do no harm. */
const SMALL_BYTES = 256 * 1024;
/** Enough for the largest backup at 1 Mbit/s. */
const LARGE_TURN_MS = 3 * 60_000;

/**
 * Lets the holders of an absent guardian's parcels take turns. If all sent a large backup when the guardian returns, they
 * would share its line, and could all fall below the minimum rate.
 */
@Injectable()
export class ParcelTurnService {
  /** By recipient: since when no other holder has delivered to it, and how many parcels this node held at the last check. */
  readonly #waits = new Map<number, { readonly since: number; held: number }>();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly status: PeerStatusService,
    private readonly parcels: AbsentParcelRepository,
  ) {}

  /** The earliest delivery of a parcel that is committed now, in Unix milliseconds. */
  firstTurnAt(self: number, holders: readonly number[]): number {
    return this.clock.now() + Math.max(holders.toSorted((a, b) => a - b).indexOf(self), 0) * TURN_MS;
  }

  hasCome(turnAt: number): boolean {
    return this.clock.now() >= turnAt;
  }

  /** Whether to send a backup to a reachable guardian now. A large one waits while guardians of lower index make progress. */
  async maySend(recipient: number, bytes: number): Promise<boolean> {
    if (bytes <= SMALL_BYTES) return true;
    const membership = await this.federation.current();
    const { index: own } = this.federation.ownPosition(membership);
    const ahead = membership.current.guardians.filter(
      ({ index }) => index < own && index !== recipient && !this.status.isUnreachable(index),
    );
    const [held, known] = [await this.parcels.count(this.db, recipient), this.#waits.get(recipient)];
    const now = this.clock.now();
    const since = known === undefined || held < known.held ? now : Math.min(known.since, now);
    this.#waits.set(recipient, { since, held });
    return now - since >= ahead.length * LARGE_TURN_MS;
  }

  /** This node's own deliveries do not end its turn. */
  noteDelivered(recipient: number): void {
    const wait = this.#waits.get(recipient);
    if (wait !== undefined) wait.held -= 1;
  }

  /** The turns start again when the guardian returns. */
  noteAbsent(recipient: number): void {
    this.#waits.delete(recipient);
  }
}
