/** Dates the naming of a beneficiary, for guardians to compare with a death or a theft. */
import type { KnownPolicy } from '@wardkeep/protocol/internal';

/** Finds the policy that last added a beneficiary. Renewals that keep the person do not count, but naming them again does. */
export function findNamingPolicy<P extends KnownPolicy>(policies: readonly P[], digest: string): P | null {
  const names = (policy: P | undefined): boolean =>
    policy?.body.paths.inheritance?.executors.some((each) => each.digest === digest) === true;
  // A stolen key can sign any number, so the order is that of arrival.
  const ordered = policies.toSorted((a, b) => a.receivedAt - b.receivedAt || a.body.number - b.body.number);
  return ordered.findLast((policy, at) => names(policy) && !names(ordered[at - 1])) ?? null;
}
