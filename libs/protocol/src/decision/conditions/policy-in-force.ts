/** Release conditions for a recovery: the strictest policy since the claim opened (docs/protocol/recovery.md). */
import { LIMITS } from '../../limits.js';
import type { Membership } from '../../membership/membership.js';
import { applicablePolicies, type KnownPolicy } from './applicable-policies.js';

/** The conditions on one backup's recovery path for one claim. */
export interface PolicyInForce {
  /** Time between certificate and release. */
  readonly delaySeconds: number;
  /** Distinct approvals that the owner requires. `FederationSize.effectiveApprovals` gives the number needed. */
  readonly approvals: number;
  /** Whether heirs may use this path if the backup has no inheritance path. */
  readonly heirs: boolean;
}

/**
 * Returns, field by field, the strictest of the policies in force at any time since the claim opened. A looser policy
 * takes effect after 7 days (promise 1).
 *
 * @param policies - every policy of the backup by owner keys that have rights over it
 * @param rules - supplies the federation's defaults
 * @param claimOpenedAt - milliseconds by this node's clock; the current time if no claim is open
 */
export function policyInForce(
  policies: readonly KnownPolicy[],
  rules: Pick<Membership, 'policies'>,
  claimOpenedAt: number,
): PolicyInForce {
  const known = policies.map((policy) => ({
    body: policy.body,
    receivedAt: policy.receivedAt,
    replacesEarlier: policy.replacesEarlier,
    asks: conditionsOf(policy, rules),
  }));
  const loosening = {
    seconds: LIMITS.ownerChangeSeconds,
    isLooser: (later: PolicyWithConditions, earlier: PolicyWithConditions) =>
      later.asks.delaySeconds < earlier.asks.delaySeconds ||
      later.asks.approvals < earlier.asks.approvals ||
      (later.asks.heirs && !earlier.asks.heirs),
  };
  const counted = applicablePolicies(known, loosening, claimOpenedAt).map(({ asks }) => asks);
  const [first = conditionsOf(null, rules), ...others] = counted;
  return others.reduce(
    (a, b) => ({
      delaySeconds: Math.max(a.delaySeconds, b.delaySeconds),
      approvals: Math.max(a.approvals, b.approvals),
      heirs: a.heirs && b.heirs,
    }),
    first,
  );
}

interface PolicyWithConditions extends KnownPolicy {
  readonly asks: PolicyInForce;
}

/** An owner may choose a shorter delay than the default. An `approvals` value below q has no effect in any epoch. */
function conditionsOf(policy: KnownPolicy | null, { policies }: Pick<Membership, 'policies'>): PolicyInForce {
  const { delaySeconds = policies.recoveryDelaySeconds, approvals = 0, heirs } = policy?.body.paths.recovery ?? {};
  return { delaySeconds, approvals, heirs: heirs !== false };
}
