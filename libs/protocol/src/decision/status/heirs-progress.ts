/** The heirs' progress towards one backup, as `BackupState` reports it. */
import type { RuleRejection } from '../../verdict.js';
import type { AppliedPause } from './claim-pause.js';

/** The state of the same heir's earlier claim on one backup. Times are milliseconds since 1970. */
export interface EarlierClaim {
  /** Start of its waiting period. */
  readonly since: number;
  /** Time at which it expires for this backup. */
  readonly expiresAt: number;
  /** Digest of the executor that guardians identified its claimant as; null if not a named executor. */
  readonly heir: string | null;
  /** Whether this node has verified that both claimants have the same identity. */
  readonly isSamePerson: boolean;
  readonly isOwnerTold: boolean;
  /** When the owner was first notified; absent if that was at the start. */
  readonly toldAt?: number;
  /** Times at which this node accepted guardians' holds. */
  readonly holds: readonly number[];
  /** Present if it was paused. */
  readonly pause?: AppliedPause;
}

/** Reasons to double the waiting period. Each means that the evidence is weaker. */
export const DOUBLING_REASONS = ['stand-in', 'recovery-path', 'owner-not-told', 'owner-silent'] as const;

export type DoublingReason = (typeof DOUBLING_REASONS)[number];

/** The heirs' waiting period. Times are milliseconds since 1970. */
export interface Waiting {
  readonly reason: 'DELAY_NOT_OVER' | 'OWNER_NOT_SILENT' | 'HELD';
  /** Time at which every waiting condition is met. */
  readonly until: number;
  /** The value that `until` has if this node's notification has reached the owner, or does so now. */
  readonly untilIfTold: number;
  /** The value that `until` had before a bounce; absent unless a bounce has lengthened the wait. */
  readonly untilBeforeBounce?: number;
  /** Time at which the claim expires for this backup. */
  readonly expiresAt: number;
  /** Present if a pause has moved these times. */
  readonly pause?: AppliedPause;
  readonly isDoubled: boolean;
  /** Empty unless `isDoubled`. */
  readonly doubledBy: readonly DoublingReason[];
}

/** Reasons that a backup is not released to heirs, temporarily or permanently. */
export type HeirsRejectionCode =
  | 'NOT_MATCHED'
  | 'EVIDENCE_MISSING'
  | 'DEATH_UNCHECKED'
  | 'EXECUTOR_NOT_NAMED'
  | 'JOINS_TOO_FEW'
  | 'DELAY_NOT_OVER'
  | 'OWNER_NOT_SILENT'
  | 'HELD'
  | 'CLAIM_VETOED'
  | 'CLAIM_EXPIRED';

/** The heirs' progress towards one backup. Times are milliseconds since 1970. */
export interface HeirsProgress {
  /** Null if the backup is releasable. A rejection that ends by itself has the detail `at`. */
  readonly refusal: RuleRejection<HeirsRejectionCode> | null;
  /** Time at which the certificate was first known; null without one, or until a `certified` statement fixes it. */
  readonly certifiedAt: number | null;
  /** Start of the waiting period: `certifiedAt`, or the start in a continued claim. Null if `certifiedAt` is. */
  readonly since: number | null;
  /** The same heir's earlier claim, which this one continues and thereby ends. */
  readonly earlier: EarlierClaim | null;
  /** Digest of the executor that the claimant was identified as; null if not a named executor. */
  readonly heir: string | null;
  readonly waiting: Waiting | null;
  /** Time at which the claim expires for this backup; null without a certificate. */
  readonly expiresAt: number | null;
}
