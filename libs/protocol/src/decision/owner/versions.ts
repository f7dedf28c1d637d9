/** Which versions of an item stand, and under which policies and deletions. Times are milliseconds since 1970. */
import type { KnownPolicy } from '../conditions/applicable-policies.js';
import { deletionCovers } from './backup-history.js';
import type { NumberedPolicy } from './version-rules.js';
import { isVoidedByOverride } from '../votes/veto.js';
import { claimableVersions, type HeldVersion } from './claimable-versions.js';
import { PATHS } from '../../statements/fields.js';
import { takeOversOf } from './key-chain.js';
import type { CommitAct, ItemRecord, OwnerAct, TakeOverAct, VersionRecord } from './records.js';

export interface StandingPolicy extends KnownPolicy {
  readonly id: string;
}

export interface VersionState extends VersionRecord {
  /** Whether this is the newest version, or one that an override has restored. */
  readonly isCurrent: boolean;
  /** Whether an override has voided its commit. */
  readonly isVoid: boolean;
  /** The policy enrolled with the version, and the others that took effect and are not void. */
  readonly policies: readonly StandingPolicy[];
  /** For each time that it was taken over unopened: the policies of the keys before that, which later keys cannot loosen. */
  readonly keptPolicies: readonly (readonly StandingPolicy[])[];
  /** Whether this node lacks the policy enrolled with the version, and so does not know the owner's conditions. */
  readonly lacksPolicy: boolean;
  /** When the owner key in force deleted the version, or null. */
  readonly deletedAt: number | null;
}

export function versionsOf(item: ItemRecord, now: number): VersionState[] {
  const current = currentVersions(item, now);
  const enrolledAt = enrolmentTimes(item);
  return item.versions.map((version) => {
    const own = enrolledPolicyId(item, version);
    const { manifestId, backupVersion, madeBy, paths, source } = version;
    const policies = policiesOf(item, version, enrolledAt, now);
    return {
      manifestId,
      backupVersion,
      madeBy,
      paths,
      source,
      committedAt: Math.min(version.committedAt, commitOf(item, version)?.receivedAt ?? Infinity),
      isCurrent: current.has(version.manifestId),
      isVoid: isVoid(item, version.madeBy, madeAt(item, version), now),
      policies,
      keptPolicies: keptPoliciesOf(item, version, policies),
      lacksPolicy: item.policies.every(({ id }) => id !== own),
      deletedAt: deletionOf(item, version, now),
    };
  });
}

function keptPoliciesOf(item: ItemRecord, version: VersionRecord, policies: readonly StandingPolicy[]) {
  return takeOversOf(item).flatMap(({ isUnopened, manifestId, receivedAt: since }) => {
    if (isUnopened !== true) return [];
    const laterKeys = new Set(item.takeOvers.filter(({ receivedAt }) => receivedAt >= since).map(({ by }) => by));
    // A later `owner-key` can install any public key, also a former one.
    for (const { by, receivedAt } of item.takeOvers) if (receivedAt < since) laterKeys.delete(by);
    const taken = item.commits.find((each) => each.manifestId === manifestId)?.backupVersion ?? Infinity;
    if (version.backupVersion > taken && laterKeys.has(version.madeBy)) return [];
    laterKeys.delete(version.madeBy);
    const later = new Set(item.policies.filter(({ by }) => laterKeys.has(by)).map(({ id }) => id));
    return [policies.filter(({ id }) => !later.has(id))];
  });
}

/** Whether an override on an item voids what a key signed and guardians accepted at a time. */
export const isVoid = ({ overrides }: ItemRecord, key: string, acceptedAt: number, now: number): boolean =>
  isVoidedByOverride(overrides.get(key) ?? null, acceptedAt, now);

const commitOf = ({ commits }: ItemRecord, { manifestId }: VersionRecord): CommitAct | undefined =>
  commits.find((commit) => commit.manifestId === manifestId);

/** The receipts give the real time of a commit that reached this node late. */
const madeAt = (item: ItemRecord, version: VersionRecord): number =>
  Math.min(version.committedAt, commitOf(item, version)?.committedAt ?? Infinity);

/** Never the lowest-numbered policy: a thief of the key could have signed that later. */
const enrolledPolicyId = (item: ItemRecord, version: VersionRecord): string | undefined =>
  'policyId' in version.source ? version.source.policyId : commitOf(item, version)?.policyId;

function currentVersions(item: ItemRecord, now: number): ReadonlySet<string> {
  const held = item.versions.map((version) => ({ ...version, committedAt: madeAt(item, version) }));
  // A version that was lost, not transferred or erased still supersedes earlier ones.
  const absent = item.commits
    .filter(({ manifestId }) => held.every((each) => each.manifestId !== manifestId))
    .filter(({ backupVersion }) => held.some((each) => each.backupVersion < backupVersion))
    .map((commit) => ({ ...commit, madeBy: commit.by }));
  const candidates = [...held, ...absent].filter(
    (version) => isVoid(item, version.madeBy, version.committedAt, now) || !isPassedOver(item, version, now),
  );
  return new Set(claimableVersions(candidates, item.overrides, now).map(({ manifestId }) => manifestId));
}

/**
 * Whether the owner has recovered an earlier version instead of this one. Her override does not count for heirs, who would
 * otherwise find only the thief's version. It takes a policy by her new key, so that his conditions never open her secret.
 */
function isPassedOver(item: ItemRecord, version: HeldVersion, now: number): boolean {
  const stands = ({ by, notBefore }: OwnerAct): boolean => !isVoid(item, by, notBefore, now);
  const later = takeOversOf(item).filter(
    (each) =>
      each.isUnopened !== true && stands(each) && each.by !== version.madeBy && each.notBefore > version.committedAt,
  );
  const numberOf = ({ manifestId }: TakeOverAct) =>
    item.versions.find((each) => each.manifestId === manifestId)?.backupVersion;
  const hasPolicy = ({ by }: TakeOverAct) =>
    item.policies.some((each) => each.by === by && each.isChange && stands(each));
  return later.some(hasPolicy) && later.every((each) => (numberOf(each) ?? Infinity) < version.backupVersion);
}

/** By policy id: when a version that was staged with it was first committed. */
function enrolmentTimes(item: ItemRecord): ReadonlyMap<string | undefined, number> {
  const times = [
    ...item.commits.map(({ policyId, receivedAt }) => [policyId, receivedAt] as const),
    ...item.versions.map((version) => [enrolledPolicyId(item, version), version.committedAt] as const),
  ];
  return new Map(times.toSorted(([, a], [, b]) => b - a));
}

function policiesOf(
  item: ItemRecord,
  version: VersionRecord,
  enrolledAt: ReturnType<typeof enrolmentTimes>,
  now: number,
): StandingPolicy[] {
  const ownId = enrolledPolicyId(item, version);
  const ownNumber = item.policies.find(({ id }) => id === ownId)?.body.number ?? 0;
  return item.policies.flatMap(({ id, body, by, isChange, notBefore, receivedAt }) => {
    const committedAt = isChange ? receivedAt : enrolledAt.get(id);
    if (committedAt === undefined) return [];
    const policy = { id, body, receivedAt: Math.max(receivedAt, committedAt) };
    if (id === ownId) return [policy];
    // Without conditions for a path, a later policy would open that path to anyone.
    const lacksPath = PATHS.some((path) => version.paths[path] !== undefined && body.paths[path] === undefined);
    if ((lacksPath && body.number >= ownNumber) || isVoid(item, by, notBefore, now)) return [];
    // A policy that a thief may have signed adds its conditions, but never ends those of earlier policies.
    return [isVoid(item, by, receivedAt, now) ? { ...policy, receivedAt: Infinity } : policy];
  });
}

/**
 * The policy with the highest number among a version's own and the owner's changes, void or not.
 *
 * @param assumed - stands in for the version's own policy if that is unknown, or if the version is only staged
 */
export function newestPolicyOf(item: ItemRecord, version: VersionRecord | undefined, assumed: NumberedPolicy) {
  const policies = item.policies.map(({ id, body, isChange }) => ({ id, number: body.number, isChange }));
  const own = version && policies.find(({ id }) => id === enrolledPolicyId(item, version));
  return policies
    .filter(({ isChange }) => isChange)
    .reduce<NumberedPolicy>((newest, next) => (next.number > newest.number ? next : newest), own ?? assumed);
}

/** Whether a deletion is about this version, and not only about earlier ones. */
export const isCoveredBy = (
  item: ItemRecord,
  version: VersionRecord,
  deletion: Pick<OwnerAct, 'issuedAt' | 'receivedAt'>,
): boolean => deletionCovers(deletion, commitOf(item, version) ?? { deletableFrom: Infinity }, version.committedAt);

/** The deletions of a version by the owner key in force, void or not. */
export const deletionsOf = (item: ItemRecord, version: VersionRecord): OwnerAct[] =>
  item.deletions.filter((deletion) => deletion.by === item.ownerKey && isCoveredBy(item, version, deletion));

function deletionOf(item: ItemRecord, version: VersionRecord, now: number): number | null {
  const { source } = version;
  const times = deletionsOf(item, version)
    .filter(({ by, notBefore }) => !isVoid(item, by, notBefore, now))
    // The arrival time of a deletion from before this node joined is unknown, so assume the earliest possible one.
    .map(({ issuedAt, receivedAt }) =>
      'copiedAt' in source && receivedAt <= source.copiedAt ? Math.min(issuedAt, receivedAt) : receivedAt,
    );
  return times.length === 0 ? null : Math.min(...times);
}
