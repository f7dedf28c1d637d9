/** The ids of the health conditions, and their groups. */

/** Most severe first. An id never changes, because alert rules and webhook receivers depend on it. */
export const CONDITION_IDS = [
  'node-sealed',
  'database-failure',
  'quorum-lost',
  'backups-lost',
  'releases-paused',
  'renewals-lost',
  'quorum-at-risk',
  'damaged-backups',
  'disk-space',
  'certificate-expiry',
  'enrolment-stopped',
  'peer-down',
  'rejected-warning',
  'no-spare',
  'under-replicated-backups',
  'incomplete-records',
  'stalled-reshare',
  'copies-not-counted',
  'copies-failing',
  'copies-vanished',
  'shared-storage',
  'stale-share-file',
  'undelivered-notifications',
  'blocking-mail-provider',
  'fire-risk',
  'newer-share-files',
  'old-share-files',
  'drill-due',
  'clock-skew',
  'version-skew',
] as const;
export type ConditionId = (typeof CONDITION_IDS)[number];

/** Programs before 0.7.0 reject a response that has one of these ids. */
export const VERSION_2_CONDITION_IDS: readonly ConditionId[] = [
  'database-failure',
  'enrolment-stopped',
  'rejected-warning',
];

/** Programs before 0.11.0 reject a response that has one of these ids. */
export const VERSION_3_CONDITION_IDS: readonly ConditionId[] = [
  'copies-failing',
  'releases-paused',
  'renewals-lost',
  'backups-lost',
  'fire-risk',
  'old-share-files',
  'drill-due',
];

/** Programs before 0.13.0 reject a response that has one of these ids. */
export const VERSION_4_CONDITION_IDS: readonly ConditionId[] = ['no-spare'];

/** Programs up to 0.14 reject a response that has one of these ids. */
export const VERSION_5_CONDITION_IDS: readonly ConditionId[] = ['newer-share-files'];

/** Programs up to 0.16 reject a response that has one of these ids. */
export const VERSION_6_CONDITION_IDS: readonly ConditionId[] = [
  'copies-not-counted',
  'copies-vanished',
  'shared-storage',
  'blocking-mail-provider',
];

/** One outage can cause all of these. Alerts and the admin app report them as one problem. */
export const OUTAGE_CONDITION_IDS: readonly ConditionId[] = [
  'quorum-lost',
  'quorum-at-risk',
  'enrolment-stopped',
  'peer-down',
];
