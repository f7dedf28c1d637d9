/** The steps of a claim that its claimant is mailed (docs/protocol/claims.md). */

/** The steps that end a claim. */
export const CLAIMANT_ENDINGS = ['stopped', 'rejected', 'withdrawn', 'expired'] as const;

/** Every step, roughly in order. */
export const CLAIMANT_EVENTS = [
  'admitted',
  /** Some guardians have approved, but fewer than q. */
  'approval',
  /** q guardians have approved an inheritance claim, and have yet to match the backups. */
  'approved',
  /** Guardians have to sign again. */
  'voided',
  'missing-documents',
  'missing-death-check',
  'missing-name',
  'missing-heirs',
  'missing-approvals',
  /** A backup without a sentence is not matched to the claim, and no other is. */
  'missing-match',
  'missing-backup',
  /** The claim is undecided and expires within a week. */
  'undecided',
  'waiting',
  /** The wait ends later than first reported. */
  'extended',
  /** The owner key has saved a new version, for which the wait started again. */
  'renewed',
  /** Someone has objected, which adds a week to the wait. */
  'paused',
  /** The guardians have restarted all waits, including this one. */
  'restarted',
  /** The guardians have dropped a lost renewal, and the version before it needs a new claim. */
  'older',
  'ready',
  /** A backup is ready but unopened, and expires within a week. */
  'expiring',
  /** A recovery's wills: guardians must match one, its wait is running, it can be taken over, or the former key has objected. */
  'will-meeting',
  'will-waiting',
  'will-ready',
  'will-stopped',
  /** The time to take over a will ends within a week, or has ended. */
  'will-expiring',
  'will-expired',
  ...CLAIMANT_ENDINGS,
] as const;
export type ClaimantEvent = (typeof CLAIMANT_EVENTS)[number];
