/** The inputs from which the mail to a claimant is decided. */
import type { WillStatus } from '../decision/will-status.js';
import type { ClaimKind } from '../decision/votes/claim-rules.js';
import type { VoidingCause } from '../decision/votes/cutoff.js';
import type { Voiding } from '../decision/owner/federation-history.js';
import type { ClaimStatus } from '../decision/status/claim-state.js';

/** A backup that the claimant's status page shows. Times are milliseconds since 1970. */
export interface ClaimantItem {
  readonly backupId: string;
  /** The code of the rule that keeps it closed, such as `EVIDENCE_MISSING`; null if there is none. */
  readonly missing: string | null;
  /** The end of its wait; null without a certificate. */
  readonly opensAt: number | null;
  /** The end of its wait before a bounce; absent unless a bounce has lengthened the wait. */
  readonly opensAtBeforeBounce?: number | undefined;
  readonly expiresAt: number;
  readonly isOpened: boolean;
  /** How many new versions have restarted its wait. */
  readonly renewals?: number;
  /** Whether it opens without a sentence or a phrase. */
  readonly isWordless?: boolean;
  /** Whether guardians had to match it, so that it shows from the start of its wait. */
  readonly isMatched?: boolean;
}

/** What one node would tell the claimant. It must hold nothing that a claim query withholds. */
export interface ClaimantFacts {
  readonly kind: ClaimKind;
  readonly status: ClaimStatus;
  readonly isAdmitted: boolean;
  readonly approvals: number;
  readonly approvalsNeeded: number;
  readonly isApproved: boolean;
  /** The end of the federation's delay for an approved recovery; otherwise null. */
  readonly delayEndsAt: number | null;
  readonly expiresAt: number;
  readonly holds: number;
  /** Whether the claim has a pause, even one that is over. */
  readonly wasPaused?: boolean;
  /** `paused`: this node does not know yet when anything opens. A time: it restarted all waits then, after the approval. */
  readonly afterRestore?: 'paused' | number | undefined;
  /** Whether guardians have yet to restart all waits, so that nobody knows when anything opens. */
  readonly isDateUnknown?: boolean;
  /** From `voidingsOf`. */
  readonly voidings?: readonly Pick<Voiding, 'cause' | 'since'>[];
  /** Why guardians still have to sign again, if they do. */
  readonly voidedBy?: VoidingCause | undefined;
  /** Whether the claim can only reach older versions, which open to new claims alone. */
  readonly needsNewClaim?: boolean;
  /** Whether a recovery can open no backup, because the one matched to it is deleted, renamed or matched to a later claim. */
  readonly isGone?: boolean;
  /** From `hasUnmatched`. */
  readonly hasUnmatched?: boolean;
  /** From when a new claim would not need the sentence that the owner has dropped; null if she has dropped none. */
  readonly claimAgainAt?: number | null;
  /** Whether guardians have left every item out of their matches. */
  readonly isDeclined?: boolean;
  /** Whether guardians have moved to override the owner key, which can restart a stopped wait. */
  readonly hasOverride: boolean;
  /** Present if an item is disputed. `endsAt`: when this claim's own override takes effect; null without one. */
  readonly dispute?: { readonly endsAt: number | null } | undefined;
  readonly items: readonly ClaimantItem[];
  /** The wills under a recovery. `isLinked`: a backup or a guardian's match ties it to the claimant. */
  readonly wills?: readonly {
    readonly status: WillStatus;
    readonly readyAt: number | null;
    readonly isLinked: boolean;
    /** The deadline for its take-over, or for fetching it afterwards. Absent if its wait has not started or was stopped. */
    readonly expiresAt?: number | undefined;
  }[];
}
