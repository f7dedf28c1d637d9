/** The life cycle of backup versions on one node: numbering, statuses and retention (docs/protocol/backups.md). */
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

/** Retention depends on the paths: heirs may need a version long after its owner's death. */
type WithPaths = Pick<ManifestHeader, 'paths'>;

/**
 * Returns the time at which a replaced or deleted version may be erased. Until then the owner can contest the
 * change (promise 6).
 *
 * @param receivedAt - when this node accepted the commit or deletion, in milliseconds since 1970
 */
export function retirementDueAt(receivedAt: number, { paths }: WithPaths): number {
  return addSeconds(receivedAt, retentionSeconds({ paths }));
}

const retentionSeconds = ({ paths }: WithPaths): number =>
  paths.inheritance === undefined ? LIMITS.ownerChangeSeconds : LIMITS.withdrawnSeconds;

/**
 * Whether a version counts towards `LIMITS.versionsPerBackup`. One kept only for heirs does not; otherwise a backup
 * with an inheritance path could be changed only a few times in several months.
 *
 * @param deleteAt - from {@link retirementDueAt}; null if the version is neither replaced nor deleted
 * @param now - milliseconds since 1970
 */
export function occupiesVersionSlot(deleteAt: number | null, version: WithPaths, now: number): boolean {
  if (deleteAt === null || version.paths.inheritance === undefined) return true;
  const receivedAt = deleteAt - retentionSeconds(version) * 1000;
  return now < receivedAt + LIMITS.ownerChangeSeconds * 1000;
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
 * Whether a deletion denies a claim a version with an inheritance path. The deletion takes effect after 30 days, except
 * against a claim that was already blocking it. The version is kept longer, in case the owner key was stolen. Versions
 * without that path are simply erased, so this returns false for them (promises 6 and 7).
 */
export function isDeletionEffective({ deletedAt, claimedSince, now }: DeletionFacts, { paths }: WithPaths): boolean {
  if (deletedAt === null || paths.inheritance === undefined) return false;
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
