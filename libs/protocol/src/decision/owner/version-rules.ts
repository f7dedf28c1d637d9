/** The life cycle of backup versions on one node: numbering, statuses and deletion (docs/protocol/backups.md). */
import { LIMITS } from '../../limits.js';
import type { ManifestHeader } from '../../statements/backups.js';
import type { PerPath } from '../../statements/fields.js';
import { addSeconds } from '../../times.js';
import { ALLOWED, rejection, type Verdict } from '../../verdict.js';

export const BACKUP_STATUSES = ['staged', 'committed', 'superseded', 'quarantined', 'deleted'] as const;
export type BackupStatus = (typeof BACKUP_STATUSES)[number];

/** Allowed status transitions. `superseded` and `deleted` are final. */
const BACKUP_TRANSITIONS: Readonly<Record<BackupStatus, readonly BackupStatus[]>> = Object.freeze({
  staged: ['committed', 'superseded', 'deleted'],
  committed: ['superseded', 'quarantined', 'deleted'],
  quarantined: ['superseded', 'deleted'],
  superseded: [],
  deleted: [],
});

export function isBackupTransition(from: BackupStatus, to: BackupStatus): boolean {
  return BACKUP_TRANSITIONS[from].includes(to);
}

type VersionRejectionCode = 'VERSION_TAKEN' | 'VERSION_STALE' | 'VERSION_TOO_HIGH';

/**
 * Decides whether a version number is acceptable: it must be unused, the highest so far, and within
 * `LIMITS.numberJump`.
 *
 * @param known - the numbers of all known versions, of any status; not empty
 * @returns a rejection has the detail `latestVersion`
 */
export function versionDecision(known: readonly number[], version: number): Verdict<VersionRejectionCode> {
  const latestVersion = Math.max(...known);
  const got = String(version);
  if (known.includes(version))
    return rejection('VERSION_TAKEN', `version ${got} of this backup was staged with other content`, { latestVersion });
  if (version < latestVersion)
    return rejection('VERSION_STALE', `version must be above ${latestVersion}, got ${got}`, { latestVersion });
  const highest = latestVersion + LIMITS.numberJump;
  if (version > highest)
    return rejection('VERSION_TOO_HIGH', `version must be at most ${highest}, got ${got}`, { latestVersion });
  return ALLOWED;
}

type PolicyRejectionCode = 'POLICY_STALE' | 'POLICY_TOO_HIGH';

export interface NumberedPolicy {
  readonly id: string;
  readonly number: number;
}

/**
 * Decides whether a new version's policy is acceptable: it must have a higher number, or be the latest known policy.
 *
 * @param known - the policies of all known versions; not empty
 * @returns a rejection has the detail `latestPolicy`
 */
export function policyDecision(known: readonly NumberedPolicy[], policy: NumberedPolicy): Verdict<PolicyRejectionCode> {
  const latestPolicy = latestOf(known);
  const isKnown = known.some(({ id }) => id === policy.id);
  if (policy.number < latestPolicy || (policy.number === latestPolicy && !isKnown)) {
    const message = `policy number must be above ${latestPolicy}, got ${policy.number}`;
    return rejection('POLICY_STALE', message, { latestPolicy });
  }
  return policyStepDecision(known, policy.number);
}

/**
 * Limits how far a policy number may jump, so that one policy cannot exhaust the numbers.
 *
 * @param known - the policies of all known versions; not empty
 * @returns a rejection has the detail `latestPolicy`
 */
export function policyStepDecision(
  known: readonly Pick<NumberedPolicy, 'number'>[],
  number: number,
): Verdict<PolicyRejectionCode> {
  const latestPolicy = latestOf(known);
  const highest = latestPolicy + LIMITS.numberJump;
  if (number <= highest) return ALLOWED;
  const message = `policy number must be at most ${highest}, got ${number}`;
  return rejection('POLICY_TOO_HIGH', message, { latestPolicy });
}

const latestOf = (known: readonly Pick<NumberedPolicy, 'number'>[]): number =>
  Math.max(...known.map(({ number }) => number));

type WithPaths = Pick<ManifestHeader, 'paths'>;

/**
 * A version frees its slot and its quota a week after it was replaced or deleted. Otherwise the owner could change
 * a backup only a few times (promise 8).
 *
 * @returns the latest time of closing of the versions that have done so, for a database query
 */
export const freedSlotCutoff = (now: number): number => addSeconds(now, -LIMITS.ownerChangeSeconds);

/**
 * Whether a version counts towards `LIMITS.versionsPerBackup`: until a week after it was replaced or deleted.
 *
 * @param deleteAt - when the version was closed; null if the version is neither replaced nor deleted. A future time is a
 *   stored date of erasure, which stays until the next scrub, and must not stop renewals meanwhile.
 * @param now - milliseconds since 1970
 */
export function occupiesVersionSlot(deleteAt: number | null, now: number): boolean {
  return deleteAt === null || (deleteAt > freedSlotCutoff(now) && deleteAt <= now);
}

/** When a deletion that was accepted at a time takes effect. {@link isDeletionEffective} exempts some claims. */
export const deletionTakesEffectAt = (acceptedAt: number, { paths }: { readonly paths: PerPath<unknown> }): number =>
  acceptedAt + (paths.inheritance === undefined ? LIMITS.ownerChangeSeconds : LIMITS.looserInheritanceSeconds) * 1000;

/** Input to {@link isDeletionEffective}. Times are milliseconds since 1970. */
interface DeletionFacts {
  /** Time at which this node accepted the owner's deletion; null without one. */
  readonly deletedAt: number | null;
  /**
   * Time from which the claim blocks the deletion: its opening, or for heirs its first effective approval. Null for an
   * inheritance claim that is vetoed or has no approval.
   */
  readonly claimedSince: number | null;
  readonly now: number;
}

/**
 * Whether a deletion denies a claim a version. The deletion takes effect after 7 days, or 30 with an inheritance path,
 * except against a claim that was already blocking it. The version is kept, so that guardians can override a stolen
 * owner key (promises 6 and 7).
 */
export function isDeletionEffective({ deletedAt, claimedSince, now }: DeletionFacts, { paths }: WithPaths): boolean {
  if (deletedAt === null) return false;
  const effectiveAt = deletionTakesEffectAt(deletedAt, { paths });
  return now >= effectiveAt && (claimedSince === null || claimedSince >= effectiveAt);
}

/** The staging times before which staged versions have expired, in milliseconds since 1970, for a database query. */
export function stagingCutoffs(now: number): { readonly withoutReceipt: number; readonly withReceipt: number } {
  return {
    withoutReceipt: now - LIMITS.stagingSeconds * 1000,
    withReceipt: now - LIMITS.receiptedStagingSeconds * 1000,
  };
}
