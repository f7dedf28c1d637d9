/** Which versions of an item stand, and under which policies and deletions. Times are milliseconds since 1970. */
import { earliest } from '../../times.js';
import { versionsOnOffer, type HeldVersion } from './claimable-versions.js';
import { deletionTimesOf } from './deletions.js';
import { takeOversOf } from './key-chain.js';
import { findFallback, replacingCommits, type Fallback } from './lost-renewals.js';
import { isSuspect, permissionsVoiding } from '../theft/overrides.js';
import {
  commitOf,
  isVoid,
  madeAt,
  type OwnerAct,
  type SeenItem,
  type TakeOverAct,
  type VersionRecord,
} from './records.js';
import {
  disputedPoliciesOf,
  enrolledPolicyId,
  enrolmentTimes,
  keptPoliciesOf,
  standingPoliciesOf,
  type StandingPolicy,
} from './standing-policies.js';

export interface VersionState extends VersionRecord {
  /** Whether this is the newest version, or one that an override has restored. */
  readonly isCurrent: boolean;
  /** Whether an override has voided its commit. */
  readonly isVoid: boolean;
  /** Whether a report covers its commit. */
  readonly isSuspect: boolean;
  /** The item's void and suspect policies. */
  readonly disputedPolicies: readonly StandingPolicy[];
  /** The policy enrolled with the version, and the others that took effect and are not void. */
  readonly policies: readonly StandingPolicy[];
  /** For each time that it was taken over unopened: the policies of the keys before that, which later keys cannot loosen. */
  readonly keptPolicies: readonly (readonly StandingPolicy[])[];
  /** Whether this node lacks the policy enrolled with the version, and so does not know the owner's conditions. */
  readonly lacksPolicy: boolean;
  /** When the owner key in force deleted the version, or null. */
  readonly deletedAt: number | null;
  /** The same for a void deletion. The date of its override can be too early, so the deletion may have been hers. */
  readonly voidDeletedAt: number | null;
  /** Set if guardians have dropped a later version. */
  readonly fallback: Fallback | null;
}

/**
 * An older version opens only to claims made after it came back (promise 4). The owner may have renewed it to shut out an
 * earlier claimant, who knows its words.
 */
export const isOpenedBeforeFallback = (
  { openedAt }: { readonly openedAt: number },
  { fallback }: VersionState,
): boolean => fallback !== null && openedAt <= fallback.since;

export function versionsOf(item: SeenItem, now: number): VersionState[] {
  const current = currentVersions(item, now);
  const enrolledAt = enrolmentTimes(item);
  const disputedPolicies = disputedPoliciesOf(item, enrolledAt, now);
  return item.versions.map((version) => {
    const own = enrolledPolicyId(item, version);
    const { manifestId, backupVersion, madeBy, paths, source } = version;
    const fallback = findFallback(item, version);
    const policies = standingPoliciesOf(item, version, enrolledAt, now);
    return {
      manifestId,
      backupVersion,
      madeBy,
      paths,
      source,
      committedAt: earliest(version.committedAt, commitOf(item, version)?.receivedAt),
      isCurrent: current.has(version.manifestId),
      isVoid: isVoid(item, version.madeBy, madeAt(item, version), now),
      isSuspect: isSuspect(item, madeBy, madeAt(item, version)),
      disputedPolicies,
      policies,
      keptPolicies: keptPoliciesOf(item, version, policies),
      lacksPolicy: item.policies.every(({ id }) => id !== own) || fallback?.lacksPolicy === true,
      fallback,
      ...deletionTimesOf(item, version, now),
    };
  });
}

/** The newest committed version is current, and so are those that an override has restored (promises 4 and 6). */
function currentVersions(item: SeenItem, now: number): ReadonlySet<string> {
  const held = item.versions
    .filter(({ manifestId }) => item.dropped?.has(manifestId) !== true)
    .map((version) => ({ ...version, committedAt: madeAt(item, version) }));
  // A version that was lost, not transferred or erased still supersedes earlier ones.
  const absent = replacingCommits(item)
    .filter(({ manifestId }) => held.every((each) => each.manifestId !== manifestId))
    .filter(({ backupVersion }) => held.some((each) => each.backupVersion < backupVersion))
    .map((commit) => ({ ...commit, madeBy: commit.by }));
  const stands = ({ madeBy, committedAt }: HeldVersion): boolean => !isVoid(item, madeBy, committedAt, now);
  // A date can be too early, and only the owner can tell which versions are hers.
  const staysOnOffer = ({ madeBy, committedAt }: HeldVersion): boolean =>
    permissionsVoiding(item, madeBy, committedAt).some(({ kind }) => kind === 'recovery');
  const candidates = [...held, ...absent].filter((version) => !stands(version) || !isPassedOver(item, version, now));
  return new Set(versionsOnOffer(candidates, stands, staysOnOffer).map(({ manifestId }) => manifestId));
}

/**
 * A version is passed over once the owner has recovered an earlier one instead (promise 7). Her override voids nothing for
 * heirs, who would otherwise find only the thief's version. Her new key must also have signed a policy, so that the thief's
 * conditions never open her secret (promise 1).
 */
function isPassedOver(item: SeenItem, version: HeldVersion, now: number): boolean {
  const stands = ({ by, notBefore }: OwnerAct): boolean => !isVoid(item, by, notBefore, now);
  const later = takeOversOf(item).filter(
    (each) =>
      each.isUnopened !== true && stands(each) && each.by !== version.madeBy && each.notBefore > version.committedAt,
  );
  const openedEarlier = ({ manifestId }: TakeOverAct) =>
    item.versions.some((each) => each.manifestId === manifestId && each.backupVersion < version.backupVersion);
  const hasPolicy = ({ by }: TakeOverAct) =>
    item.policies.some((each) => each.by === by && each.isChange && stands(each));
  return later.some(hasPolicy) && later.every(openedEarlier);
}
