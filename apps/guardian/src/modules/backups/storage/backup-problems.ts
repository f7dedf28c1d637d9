import { defineProblems } from '../../../platform/problem/index.js';

/** HTTP status by error code. `verifyEnrolment` and `verifyCommit` have further codes. */
export const backupProblem = defineProblems({
  /** The node has no such backup or staged version. */
  BACKUP_NOT_FOUND: 404,
  /** The owner has replaced or deleted this version of the backup. */
  BACKUP_SUPERSEDED: 409,
  /** The owner key already has the maximum number of backups under this identity. */
  BACKUPS_TOO_MANY: 409,
  /** The check-up request is too old. */
  CHECK_UP_EXPIRED: 422,
  /** Too few guardians have ever had a copy of their node, so the federation admits no new owners yet. */
  COPIES_NEEDED: 403,
  /** The invite has expired. */
  INVITE_EXPIRED: 403,
  /** Unfinished enrolments hold the invite's last uses. They lose them after five minutes, while all guardians are online. */
  INVITE_HELD: 409,
  /** The slip names another person, or the owner key needs a slip for this name. */
  INVITE_OTHER_NAME: 403,
  /** A first backup needs the enrolment token of an invite. */
  INVITE_REQUIRED: 403,
  /** The invite was revoked. */
  INVITE_REVOKED: 403,
  /** No invite has this token. */
  INVITE_UNKNOWN: 403,
  /** The invite has no uses left. */
  INVITE_USED_UP: 403,
  /** The check-up request is a replay. */
  NONCE_USED: 409,
  /** The versions are not closed, or guardians may not sign for them now; see `reason`. */
  NOT_ERASABLE: 409,
  /** The guardians have revoked this owner key for the backup. */
  OWNER_KEY_OVERRIDDEN: 403,
  /** Another owner key now controls the backup. */
  OWNER_KEY_REPLACED: 403,
  /** A backup that the node does not know needs its first owner key, or enough guardians' receipts. */
  OWNER_NOT_SHOWN: 409,
  /** The policy number is not above the latest one; see `latestPolicy`. */
  POLICY_STALE: 409,
  /** The will was taken over unopened, so looser conditions or a new heir need a renewal. */
  WILL_NOT_RENEWED: 409,
  /** The policy number is too far above the latest one; see `latestPolicy`. */
  POLICY_TOO_HIGH: 422,
  /** The owner key's storage quota would be exceeded. */
  QUOTA_EXCEEDED: 403,
  /** The backup version is not above the latest one; see `latestVersion`. */
  VERSION_STALE: 409,
  /** This backup version was already staged with different content. */
  VERSION_TAKEN: 409,
  /** The backup version is too far above the latest one; see `latestVersion`. */
  VERSION_TOO_HIGH: 422,
  /** The backup already has the maximum number of live versions. */
  VERSIONS_TOO_MANY: 409,
});

const suiteProblem = defineProblems({
  /** The backup uses suite 2, which this client does not support. */
  UPGRADE_NEEDED: 409,
});

/** Refuses suite 1 sealing for a suite 2 backup, in a release, a renewal or a plan. */
export const upgradeNeeded = (): Error =>
  suiteProblem('UPGRADE_NEEDED', 'the backup has post-quantum protection: upgrade this app');
