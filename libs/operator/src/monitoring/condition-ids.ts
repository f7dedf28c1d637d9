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
  'home-down',
  'rejected-warning',
  'no-spare',
  'under-replicated-backups',
  'incomplete-records',
  'stalled-reshare',
  'copies-not-counted',
  'copies-failing',
  'copies-vanished',
  'exposed-storage-key',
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

/** One outage can cause all of these. Alerts and the admin app report them as one problem. */
export const OUTAGE_CONDITION_IDS: readonly ConditionId[] = [
  'quorum-lost',
  'quorum-at-risk',
  'enrolment-stopped',
  'peer-down',
];
