/** The protocol's limits and defaults. */

const DAY = 24 * 3600;
const RESTART_NOTICE_SECONDS = 7 * DAY;

/** Limits and defaults by name. Durations are in seconds and sizes in bytes. */
export const LIMITS = Object.freeze({
  /** Maximum size of a statement's canonical envelope, in bytes. */
  statementBytes: 64 * 1024,
  /** Policies among which the owner of a recovered item is asked to choose. */
  offeredPolicies: 32,
  /** Maximum size of a backup's encrypted payload, in bytes. A federation may set a lower limit. */
  payloadBytes: 16 * 1024 * 1024,
  /** Maximum size of one evidence file's ciphertext, in bytes. */
  evidenceBytes: 10 * 1024 * 1024,
  /** Maximum number of evidence files per claim. */
  evidenceFiles: 10,
  /** Maximum number of `evidence` statements per claim: one per file, plus some for guardians of a later epoch. */
  evidenceLists: 16,
  /** Maximum number of `evidence` statements before a guardian admits the claim. */
  evidenceListsUnadmitted: 2,
  /** Default and maximum enrolled number of wrong guesses (G) before a path locks. */
  guessLimit: 10,
  /** Wrong guesses that the owner key can rehearse on one version. */
  rehearsalGuesses: 3,
  /** Rehearsals of one backup by one owner key, right or wrong, in 30 days. */
  rehearsalsPerMonth: 20,
  /** Rehearsals of one backup by one owner key in all, which bounds the backup's record. */
  rehearsalsPerKey: 250,
  /** Maximum number of guesses that q guardians can allow with unlocks. */
  guessLimitMaximum: 30,
  /** Default delay between certificate and release on the recovery path, in seconds. Only a trial federation or an owner can set less. */
  recoveryDelaySeconds: 7 * DAY,
  /** Default waiting period on the inheritance path, in seconds. */
  inheritanceWaitingSeconds: 30 * 24 * 3600,
  /** Time from q overrides until the owner key loses its rights in a recovery, in seconds. */
  overrideSeconds: 7 * 24 * 3600,
  /**
   * Time from q overrides until the owner key loses its rights in an inheritance, in seconds. It lets a living owner
   * appear in person.
   */
  overrideForHeirsSeconds: 90 * DAY,
  /** Shortest wait before a recovery takes over a will that guardians have matched, and no backup proves. */
  matchedWillSeconds: 90 * DAY,
  /** Time until a looser recovery policy or a deletion without an inheritance path applies, and until a retained version frees its slot, in seconds. */
  ownerChangeSeconds: 7 * 24 * 3600,
  /** Time that a recovery claim has to get its certificate, and again to finish after its delay, in seconds. */
  claimLifetimeSeconds: 30 * 24 * 3600,
  /**
   * Time until a looser inheritance policy, or the deletion of a backup with an inheritance path, applies, in seconds.
   */
  looserInheritanceSeconds: 30 * DAY,
  /** Retention of a replaced plan that names no heir and that no stored version needs, in seconds. */
  withdrawnSeconds: 120 * DAY,
  /** Minimum waiting period on an inheritance path with a phrase, in seconds. Trial federations are exempt. */
  shortestWaitingSeconds: 7 * DAY,
  /** Minimum waiting period on an inheritance path without a phrase, in seconds. Trial federations are exempt. */
  shortestQuorumWaitingSeconds: 30 * DAY,
  /** Maximum waiting period that a policy can set or that doubling can reach, in seconds. */
  longestWaitingSeconds: 365 * DAY,
  /** Minimum period of owner silence that a policy can require, in seconds. */
  shortestSilenceSeconds: 30 * DAY,
  /** Maximum time from signing a policy to its earliest release date (`notBefore`), in seconds. */
  notBeforeSeconds: 3660 * DAY,
  /** Owner silence before a claim that doubles the heirs' waiting period, since the device may be lost, in seconds. */
  longSilenceSeconds: 400 * DAY,
  /** Time that an inheritance claim has to be admitted, in seconds. */
  unadmittedClaimSeconds: 14 * DAY,
  /** How long open claims last at least, from the day on which a federation gets its first home. */
  afterFirstHomeSeconds: 14 * DAY,
  /**
   * How long after a reshare the former guardians' votes for a home are accepted. It is no shorter than
   * `afterFirstHomeSeconds`, or a newcomer would take a home that was signed again for the first one.
   */
  homeHandoverSeconds: 14 * DAY,
  /** Time that an admitted inheritance claim has to get its certificates, in seconds. */
  undecidedClaimSeconds: 180 * DAY,
  /** Time that heirs have to fetch a backup after their wait, counted as if its period were doubled, in seconds. */
  readySeconds: 90 * DAY,
  /** Time after a guardian's hold in which nothing is released to the heirs, in seconds. */
  holdSeconds: 14 * DAY,
  /** Time that a pause adds after a wait, or after the pause itself if that is later, in seconds. */
  pauseSeconds: 7 * DAY,
  /**
   * Time that an owner has to sign anything after a death notice before executors and informed people are notified, in
   * seconds.
   */
  deathNoticeSeconds: 14 * DAY,
  /** Minimum interval between death notices for the same person, in seconds. */
  deathNoticeRestSeconds: 30 * DAY,
  /** Retention of personal data after an unsuccessful claim or a death notice, in seconds. */
  keptSeconds: 90 * DAY,
  /** Retention of a claim's personal data after a release, in seconds. */
  keptReleasedSeconds: 365 * DAY,
  /** Minimum further wait for an heir who continues an earlier claim from another device, in seconds. */
  continuedSeconds: 7 * DAY,
  /** Time before a release at which the final warning is sent, in seconds. */
  lastNoticeSeconds: 7 * DAY,
  /** Time after guardians restart all waits in which nothing is released or erased, in seconds. */
  restartNoticeSeconds: RESTART_NOTICE_SECONDS,
  /** The former name of `restartNoticeSeconds`, in seconds. */
  afreshSeconds: RESTART_NOTICE_SECONDS,
  /** Interval between reminders about a waiting or releasable claim, in seconds. */
  reminderSeconds: 7 * DAY,
  /** Time from a backup becoming releasable to the first reminder, in seconds. */
  firstReminderSeconds: 3 * DAY,
  /** Owner silence during winding down after which executors and informed people are notified, in seconds. */
  windingDownSilenceSeconds: 60 * DAY,
  /** Number of guesses that heirs get on the recovery path. */
  guessesOfHeirs: 5,
  /** Maximum number of tickets per claim, and of attempt numbers that a ticket may skip, on a path without a phrase. */
  ticketsPerClaim: 10,
  /** Maximum difference between two clocks, in seconds. */
  clockSkewSeconds: 60,
  /** Minimum retention of an uncommitted version for which the guardian gave a receipt, in seconds. */
  receiptedStagingSeconds: 30 * 24 * 3600,
  /** Time for which an uncommitted enrolment keeps its use of an invite against others, in seconds. */
  inviteHoldSeconds: 5 * 60,
  /** Time for which a guardian keeps a use of an invite for a device that is about to stage, in seconds. */
  inviteTurnSeconds: 30,
  /** Retention of an uncommitted version without a receipt, in seconds. */
  stagingSeconds: 24 * 3600,
  /** Maximum increase of a policy number or backup version in one step, so that the numbers cannot be exhausted. */
  numberJump: 1000,
  /**
   * Maximum number of backups per owner key and identity on a node. A limit across keys would reveal who is enrolled.
   */
  backupsPerIdentity: 32,
  /** Maximum number of live versions per backup and owner key on a node. A replaced version counts for 7 days. */
  versionsPerBackup: 8,
  /** An owner key's allowance for versions replaced or deleted over 7 days ago, as a multiple of its quota. */
  retainedQuotas: 4,
  /** Backup versions on one page of a claim's list. */
  backupsPerClaim: 512,
  /** Block size to which identities and plans are padded before encryption, in bytes. */
  identityPaddedBytes: 1024,
});

/** The weakest Argon2id parameters (RFC 9106) that any client or node accepts. Memory is in KiB. */
export const KDF_FLOOR = Object.freeze({ memoryKib: 64 * 1024, passes: 3, parallelism: 4 });
/**
 * The costliest Argon2id parameters that any client or node accepts, so that a planted backup cannot stall a claimant.
 * Memory is in KiB.
 */
export const KDF_CEILING = Object.freeze({ memoryKib: 1024 * 1024, passes: 16, parallelism: 16 });
