/** Which plans may be erased (docs/protocol/owner.md). Times are milliseconds since 1970. */
import { LIMITS } from '../limits.js';
import { isLockedByName } from '../statements/wordless-paths.js';
import { applicablePolicies } from './conditions/applicable-policies.js';
import type { ItemState } from './owner/owner-state.js';
import type { ItemRecord, PolicyAct } from './owner/records.js';
import { enrolledPolicyId, policiesInEffect, type StandingPolicy } from './owner/standing-policies.js';
import type { VersionState } from './owner/versions.js';

/** A replaced plan is retained equally long, whether its successor is looser or not. */
const RETENTION = { seconds: LIMITS.withdrawnSeconds, isLooser: () => true };

/**
 * A plan may be erased once a later policy has stood for a whole retention, unless a version still needs the plan (promise 6).
 * Until then an override can bring the plan back. Claims and disputes keep plans as they keep versions.
 *
 * @returns the ids of the plans' policies
 */
export function erasablePlans({ record, versions }: ItemState, now: number): string[] {
  const retained = versions
    .flatMap((version) => [version.policies, ...version.keptPolicies, policiesUntilRenewal(record, version)])
    .map((policies) => applicablePolicies(policies, RETENTION, now));
  const needed = new Set([...retained.flat(), ...policiesNamingPeople(record, versions)].map(({ id }) => id));
  const oldestRetained = retained.flatMap((policies) => policies.slice(0, 1));
  return record.policies
    .filter(({ id, body }) => !needed.has(id) && oldestRetained.some((later) => later.body.number > body.number))
    .map(({ id }) => id);
}

/** A replaced version comes back with the plan that it last had, if its renewal is voided or dropped (promise 1). */
function policiesUntilRenewal(item: ItemRecord, { backupVersion, policies }: VersionState): StandingPolicy[] {
  const renewals = item.commits.filter((each) => each.backupVersion > backupVersion);
  const renewalPolicies = item.policies.filter(({ id }) => renewals.some(({ policyId }) => policyId === id));
  return policies.filter(({ body }) => renewalPolicies.every((renewal) => body.number < renewal.body.number));
}

/**
 * A change of heirs can prove to be a thief's at any time, for example once a death certificate arrives. Guardians then need
 * the names of the earlier heirs, so these stay as long as a version that was left to them (promise 7). So do her former numbers
 * with a version that is locked by her name: they match her to it and warn her, however late she reports her loss.
 */
function policiesNamingPeople(item: ItemRecord, versions: readonly VersionState[]): PolicyAct[] {
  const numberOf = (policyId: string | undefined) => item.policies.find(({ id }) => id === policyId)?.body.number ?? 0;
  const enrolled = versions.map((version) => ({ version, number: numberOf(enrolledPolicyId(item, version)) }));
  return policiesInEffect(item).filter(({ body }) => {
    const namesHeirs = (body.paths.inheritance?.executors.length ?? 0) > 0;
    return enrolled.some(({ version, number }) => body.number >= number && (namesHeirs || isLockedByName(version)));
  });
}
