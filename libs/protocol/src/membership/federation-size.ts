/** A federation's size n and thresholds t and q, and all arithmetic on them (docs/protocol/membership.md). */
import { ProtocolError } from '../errors.js';

declare const guardianIndexBrand: unique symbol;

/** A guardian's index within a federation, 1 to 255. An index is never reused. */
export type GuardianIndex = number & { readonly [guardianIndexBrand]: true };

/** @throws ProtocolError GUARDIAN_INDEX_INVALID when it is not an integer from 1 to 255 */
export function parseGuardianIndex(value: unknown): GuardianIndex {
  if (typeof value !== 'number' || !Number.isInteger(value) || value < 1 || value > 255) {
    throw new ProtocolError('GUARDIAN_INDEX_INVALID', 'guardian index must be an integer from 1 to 255');
  }
  return value as GuardianIndex;
}

/** The numbers of a {@link FederationSize}, as in a config. */
interface FederationSizeNumbers {
  /** n: the number of guardians. */
  readonly guardians: number;
  /** t: the number of shares needed to reconstruct a secret. */
  readonly recoverThreshold: number;
  /** q: the number of distinct approvals needed for a release. */
  readonly approvalThreshold: number;
}

/**
 * The size and thresholds of a federation.
 *
 * Quorums count distinct guardians, never messages: the counting methods take indexes and deduplicate them, so a caller
 * cannot forget to. Callers must pass only verified signers.
 */
export class FederationSize implements FederationSizeNumbers {
  static readonly MINIMUM = 3;
  static readonly MAXIMUM = 50;

  readonly guardians: number;
  readonly recoverThreshold: number;
  readonly approvalThreshold: number;

  private constructor(guardians: number, recoverThreshold: number, approvalThreshold: number) {
    this.guardians = guardians;
    this.recoverThreshold = recoverThreshold;
    this.approvalThreshold = approvalThreshold;
    Object.freeze(this);
  }

  /**
   * @param guardians - n, 3 to 50
   * @param recoverThreshold - t, n/2 \< t ≤ n
   * @param approvalThreshold - q, t ≤ q ≤ n
   * @throws ProtocolError FEDERATION_SIZE_INVALID when a bound does not hold
   */
  static of(guardians: number, recoverThreshold: number, approvalThreshold: number): FederationSize {
    requireBetween('federation size', guardians, FederationSize.MINIMUM, FederationSize.MAXIMUM);
    requireBetween('recoverThreshold', recoverThreshold, majority(guardians), guardians);
    requireBetween('approvalThreshold', approvalThreshold, recoverThreshold, guardians);
    return new FederationSize(guardians, recoverThreshold, approvalThreshold);
  }

  /**
   * The size with t = q = floor(n/2) + 1, which survives the permanent loss of any minority.
   *
   * @throws ProtocolError FEDERATION_SIZE_INVALID when n is out of bounds
   */
  static defaults(guardians: number): FederationSize {
    requireBetween('federation size', guardians, FederationSize.MINIMUM, FederationSize.MAXIMUM);
    return FederationSize.of(guardians, majority(guardians), majority(guardians));
  }

  /** Whether there are q distinct guardians: enough to approve, ticket, override or unlock. */
  hasApprovalQuorum(indexes: Iterable<GuardianIndex>): boolean {
    return new Set(indexes).size >= this.approvalThreshold;
  }

  /** Whether there are t distinct guardians: enough to combine shares. */
  hasRecoverQuorum(indexes: Iterable<GuardianIndex>): boolean {
    return new Set(indexes).size >= this.recoverThreshold;
  }

  /**
   * The first time, or attempt number, by which q guardians had done something: the q-th lowest value. Fewer than q
   * guardians cannot bring it forward.
   *
   * @param times - one for each guardian that reports
   * @returns null if fewer than q report
   */
  quorumReachedAt(times: Iterable<number>): number | null {
    return [...times].sort((a, b) => a - b)[this.approvalThreshold - 1] ?? null;
  }

  /**
   * The highest value that q guardians reach or exceed. Fewer than q guardians cannot inflate it.
   *
   * @param values - one for each guardian that reports
   * @returns null if fewer than q report
   */
  highestWithApprovalQuorum(values: Iterable<number>): number | null {
    return nthHighest(values, this.approvalThreshold);
  }

  /** As {@link FederationSize.highestWithApprovalQuorum}, for t guardians. */
  highestWithRecoverQuorum(values: Iterable<number>): number | null {
    return nthHighest(values, this.recoverThreshold);
  }

  /**
   * Number of other guardians that must acknowledge an instance: min(q, n − 1), or q − 1 in an attended restore.
   *
   * @param isAttended - whether an operator has attested that the former machine is destroyed
   */
  acknowledgementsFor(isAttended: boolean): number {
    return isAttended ? this.approvalThreshold - 1 : this.instanceAcknowledgements;
  }

  /** Whether any q guardians include one of these, which takes n − q + 1. */
  blocksEveryQuorum(indexes: Iterable<GuardianIndex>): boolean {
    return this.hasClosingRejections(indexes);
  }

  /** Whether enough distinct guardians have rejected a claim to make q approvals impossible. */
  hasClosingRejections(indexes: Iterable<GuardianIndex>): boolean {
    return new Set(indexes).size >= this.rejectionsToClose;
  }

  /** n − q + 1: the number of rejections that makes q approvals impossible. */
  get rejectionsToClose(): number {
    return this.guardians - this.approvalThreshold + 1;
  }

  /** min(n, max(t + 1, q)): the holders with which a backup has a spare, and so survives one later loss. */
  get minReceipts(): number {
    return Math.min(this.guardians, Math.max(this.recoverThreshold + 1, this.approvalThreshold));
  }

  /** The fewest receipts in a commit. Version 1 replaces nothing, so it may go without a spare (promise 6). */
  receiptsFor(backupVersion: number): number {
    return backupVersion === 1 ? this.approvalThreshold : this.minReceipts;
  }

  /** min(q, n − 1): the number of other guardians that must acknowledge an instance before it is ready. */
  get instanceAcknowledgements(): number {
    return Math.min(this.approvalThreshold, this.guardians - 1);
  }

  /** q − 1: the peers from which a starting node must pull its own statements. With the node they form a quorum. */
  get startupPeers(): number {
    return this.approvalThreshold - 1;
  }

  /** n − q: guardians that may be unreachable while claims can still be approved. */
  get tolerableAbsences(): number {
    return this.guardians - this.approvalThreshold;
  }

  /**
   * t + q − n − 1: the number of Byzantine guardians tolerated before extra guesses become possible. An undetected
   * database rollback and a second copy of a share each count as one.
   */
  get tolerableLiars(): number {
    return Math.max(0, this.recoverThreshold + this.approvalThreshold - this.guardians - 1);
  }

  /**
   * min(n, max(policy, q)): a backup's policy can require more approvals than q, but not fewer, and not more than n.
   *
   * @throws ProtocolError LIMIT_INVALID if `policyApprovals` is not a non-negative integer
   */
  effectiveApprovals(policyApprovals: number): number {
    if (!Number.isSafeInteger(policyApprovals) || policyApprovals < 0) {
      throw new ProtocolError('LIMIT_INVALID', 'policy approvals must be a whole number from 0');
    }
    return Math.min(this.guardians, Math.max(policyApprovals, this.approvalThreshold));
  }

  /**
   * Upper bound on the guesses that can be evaluated on one path in one epoch. Each guess consumes tickets of q
   * guardians; an honest guardian issues at most `limit`, and a corrupt one any number.
   *
   * @param corrupt - c, the number of corrupt guardians
   * @returns floor((n − c) / (q − c)) · limit; infinite if c ≥ q
   * @throws ProtocolError LIMIT_INVALID unless `limit` is a positive integer and c is an integer from 0 to n
   */
  maxGuesses(limit: number, corrupt: number): number {
    if (!Number.isSafeInteger(limit) || limit < 1) {
      throw new ProtocolError('LIMIT_INVALID', 'guess limit must be a whole number from 1');
    }
    if (!Number.isInteger(corrupt) || corrupt < 0 || corrupt > this.guardians) {
      throw new ProtocolError('LIMIT_INVALID', `corrupt guardians must be 0 to ${this.guardians}`);
    }
    if (corrupt >= this.approvalThreshold) return Number.POSITIVE_INFINITY;
    return Math.floor((this.guardians - corrupt) / (this.approvalThreshold - corrupt)) * limit;
  }

  /** @returns a display form: `3-of-5`, or `3-of-5, 4 to approve` */
  toString(): string {
    const parts = `${this.recoverThreshold}-of-${this.guardians}`;
    return this.approvalThreshold === this.recoverThreshold ? parts : `${parts}, ${this.approvalThreshold} to approve`;
  }

  toJSON(): FederationSizeNumbers {
    return {
      guardians: this.guardians,
      recoverThreshold: this.recoverThreshold,
      approvalThreshold: this.approvalThreshold,
    };
  }
}

/**
 * The size after a reshare. A threshold that is not chosen stays as it is. If n changes, it keeps its margin above a
 * majority, as far as one guardian can still be absent. A q that equals t follows a chosen t.
 *
 * @param guardians - the new n
 * @throws ProtocolError FEDERATION_SIZE_INVALID
 */
export function successorSize(
  before: FederationSizeNumbers,
  guardians: number,
  chosen: { readonly recoverThreshold?: number | undefined; readonly approvalThreshold?: number | undefined } = {},
): FederationSize {
  const usual = successorThresholds(before, guardians);
  const highest = Math.max(chosen.approvalThreshold ?? guardians, majority(guardians));
  const t = chosen.recoverThreshold ?? Math.min(usual.recoverThreshold, highest);
  const q = before.approvalThreshold === before.recoverThreshold ? t : Math.max(t, usual.approvalThreshold);
  return FederationSize.of(guardians, t, chosen.approvalThreshold ?? q);
}

/** The thresholds of {@link successorSize} if none is chosen. A form can show them while its n is still invalid. */
export function successorThresholds(
  before: FederationSizeNumbers,
  guardians: number,
): Omit<FederationSizeNumbers, 'guardians'> {
  const least = majority(guardians);
  const most = guardians === before.guardians ? guardians : Math.max(least, guardians - 1);
  const carried = (threshold: number): number => Math.min(most, least + threshold - majority(before.guardians));
  return { recoverThreshold: carried(before.recoverThreshold), approvalThreshold: carried(before.approvalThreshold) };
}

function nthHighest(values: Iterable<number>, rank: number): number | null {
  return [...values].sort((a, b) => b - a)[rank - 1] ?? null;
}

/** floor(n/2) + 1, the smallest whole number above n/2. */
function majority(guardians: number): number {
  return Math.floor(guardians / 2) + 1;
}

function requireBetween(field: string, value: number, minimum: number, maximum: number): void {
  if (!Number.isInteger(value) || value < minimum || value > maximum) {
    throw new ProtocolError('FEDERATION_SIZE_INVALID', `${field} must be ${minimum} to ${maximum}, got ${value}`);
  }
}
