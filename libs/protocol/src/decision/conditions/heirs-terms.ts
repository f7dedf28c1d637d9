/** Release conditions for heirs: the strictest policy since their claim opened (docs/protocol/inheritance.md). */
import { isWordless } from '../../statements/wordless-paths.js';
import { LIMITS } from '../../limits.js';
import type { Membership } from '../../membership/membership.js';
import type { HeirPaper, InheritancePolicy, PathHeader } from '../../statements/backups.js';
import type { Path } from '../../statements/fields.js';
import { applicablePolicies, trustedPolicies, type KnownPolicy } from './applicable-policies.js';
import { policyInForce } from './policy-in-force.js';

/** {@link HeirsTerms} is a public type, which has a number for `notBefore` even if the owner has set no date. */
const NO_DATE = 0;

/** A named executor, with their guardian index if they are also a guardian. */
interface NamedExecutor {
  readonly digest: string;
  readonly guardianIndex: number | null;
}

/** The effective release conditions for the heirs of one backup. Unrelated to a federation's `Terms`. */
export interface HeirsTerms {
  readonly waitingSeconds: number;
  /** Distinct approvals that the owner requires. At least q are always needed. */
  readonly approvals: number;
  /** The executors common to all applicable policies that do not admit anyone. Ignored unless `asksNamed`. */
  readonly named: readonly NamedExecutor[];
  readonly asksNamed: boolean;
  /** Number of executors who must take part. */
  readonly together: number;
  readonly standIn: boolean;
  readonly papers: readonly HeirPaper[];
  /** Nothing is released before this time, milliseconds since 1970; 0 for none. */
  readonly notBefore: number;
  /** Required time without any signature by the owner; 0 for none. */
  readonly silenceSeconds: number;
  /** Whether heirs use the recovery path. That requires proof of appointment and doubles the waiting period. */
  readonly isThroughRecovery: boolean;
}

/** Whether heirs must be named or stand in. Otherwise anyone with the phrase may claim. */
export const asksNamed = ({ executors, namesNobody }: InheritancePolicy): boolean =>
  executors.length > 0 || namesNobody === true;

/** A condition that a later policy can loosen. `executors` stands for who may claim. */
export type HeirsCondition = Exclude<keyof InheritancePolicy, 'namesNobody'>;

/** The federation's defaults and the path's unlock method. */
interface HeirsRules {
  readonly membership: Pick<Membership, 'policies' | 'current'>;
  readonly unlock: PathHeader['unlock'];
}

/**
 * Returns the conditions on the inheritance path: field by field, the strictest of the policies in force since the
 * claim opened (promise 1).
 *
 * A looser policy takes effect after 30 days. A changed plan counts as looser, so that nobody's contact details
 * disappear at once.
 *
 * @param policies - every policy of the backup by owner keys that have rights over it
 * @param claimOpenedAt - milliseconds by this node's clock; the current time if no claim is open
 */
export function heirsTerms(policies: readonly KnownPolicy[], rules: HeirsRules, claimOpenedAt: number): HeirsTerms {
  const applicable = policiesForHeirs(policies, claimOpenedAt);
  const terms = strictestOf(applicable, rules);
  // A suspect policy can exclude heirs, but names none, not even a backup's first.
  const { named } = strictestOf(trustedPolicies(applicable), rules);
  return { ...terms, named: named.filter(({ digest }) => terms.named.some((each) => each.digest === digest)) };
}

function strictestOf(policies: readonly KnownPolicy[], rules: HeirsRules): HeirsTerms {
  const asked = policies.map(({ body }) => termsOf(body.paths.inheritance, rules));
  const [first = termsOf(undefined, rules), ...others] = asked;
  return others.reduce(strictest, first);
}

/**
 * Returns the policies that apply to an inheritance claim, oldest first. Everyone in their plans is notified, also of a
 * recovery, because a thief of the owner key would first replace the addresses.
 */
export function policiesForHeirs<P extends KnownPolicy>(policies: readonly P[], claimOpenedAt: number): readonly P[] {
  return applicablePolicies(policies, { seconds: LIMITS.looserInheritanceSeconds, isLooser }, claimOpenedAt);
}

/** The conditions for heirs of a backup that has only a recovery path; null if the owner excludes heirs from it. */
export function heirsTermsThroughRecovery(
  policies: readonly KnownPolicy[],
  { membership, unlock = 'memorable' }: Pick<HeirsRules, 'membership'> & Partial<HeirsRules>,
  claimOpenedAt: number,
): HeirsTerms | null {
  const { heirs, approvals } = policyInForce(policies, membership, claimOpenedAt);
  if (!heirs) return null;
  return { ...termsOf(undefined, { membership, unlock }), approvals, isThroughRecovery: true };
}

/** The conditions for heirs on the path chosen by `claimedPath`; null if the owner excludes heirs from it. */
export function heirsTermsOn(
  path: Path,
  policies: readonly KnownPolicy[],
  rules: HeirsRules,
  claimOpenedAt: number,
): HeirsTerms | null {
  const termsOnPath = path === 'inheritance' ? heirsTerms : heirsTermsThroughRecovery;
  return termsOnPath(policies, rules, claimOpenedAt);
}

function isLooser({ body: later }: KnownPolicy, { body: earlier }: KnownPolicy): boolean {
  const [a, b] = [later.paths.inheritance, earlier.paths.inheritance];
  const hasOtherPlan = earlier.plan !== null && later.plan?.content !== earlier.plan.content;
  if (a === undefined || b === undefined) return a !== b || hasOtherPlan;
  return hasOtherPlan || looserForHeirs(a, b).length > 0;
}

/**
 * Lists the fields in which a later policy is looser for heirs, including newly named executors. These changes take
 * effect after 30 days; stricter ones apply at once.
 */
export function looserForHeirs(later: InheritancePolicy, earlier: InheritancePolicy): readonly HeirsCondition[] {
  const [a, b] = [later, earlier];
  const named = new Map(b.executors.map((each) => [each.digest, each.guardianIndex]));
  const isLess: Readonly<Record<HeirsCondition, boolean>> = {
    waitingSeconds: mayBeShorter(a.waitingSeconds, b.waitingSeconds),
    approvals: (a.approvals ?? 0) < (b.approvals ?? 0),
    together: a.together < b.together,
    notBefore: (a.notBefore ?? NO_DATE) < (b.notBefore ?? NO_DATE),
    silenceSeconds: a.silenceSeconds < b.silenceSeconds,
    standIn: a.standIn && !b.standIn,
    papers: b.papers.some((paper) => !a.papers.includes(paper)),
    executors:
      (asksNamed(b) && (!asksNamed(a) || a.executors.some((each) => !named.has(each.digest)))) ||
      a.executors.some((each) => named.has(each.digest) && named.get(each.digest) !== each.guardianIndex),
  };
  return (Object.keys(isLess) as HeirsCondition[]).filter((field) => isLess[field]);
}

/** An omitted waiting period means the federation's, which can change. A switch to or from it counts as looser. */
function mayBeShorter(later: number | undefined, earlier: number | undefined): boolean {
  if (earlier === undefined) return later !== undefined;
  return later === undefined ? earlier > 0 : later < earlier;
}

function termsOf(asked: InheritancePolicy | undefined, { membership, unlock }: HeirsRules): HeirsTerms {
  const { waitingSeconds = membership.policies.inheritanceWaitingSeconds, executors = [] } = asked ?? {};
  const floor = isWordless(unlock) ? LIMITS.shortestQuorumWaitingSeconds : LIMITS.shortestWaitingSeconds;
  return {
    waitingSeconds: membership.current.policies.trial === true ? waitingSeconds : Math.max(waitingSeconds, floor),
    approvals: asked?.approvals ?? 0,
    named: executors.map(({ digest, guardianIndex = null }) => ({ digest, guardianIndex })),
    asksNamed: asked !== undefined && asksNamed(asked),
    together: asked?.together ?? 1,
    standIn: asked?.standIn ?? true,
    papers: asked?.papers ?? [],
    notBefore: asked?.notBefore ?? NO_DATE,
    silenceSeconds: asked?.silenceSeconds ?? 0,
    isThroughRecovery: false,
  };
}

/** Combines two sets of conditions, so that both are met. */
export function strictest(a: HeirsTerms, b: HeirsTerms): HeirsTerms {
  return {
    waitingSeconds: Math.max(a.waitingSeconds, b.waitingSeconds),
    approvals: Math.max(a.approvals, b.approvals),
    named: namedByBoth(a, b),
    asksNamed: a.asksNamed || b.asksNamed,
    together: Math.max(a.together, b.together),
    standIn: a.standIn && b.standIn,
    papers: [...new Set([...a.papers, ...b.papers])],
    notBefore: Math.max(a.notBefore, b.notBefore),
    silenceSeconds: Math.max(a.silenceSeconds, b.silenceSeconds),
    isThroughRecovery: a.isThroughRecovery || b.isThroughRecovery,
  };
}

/**
 * While two policies apply, an heir must be named in each one that does not admit anyone (promise 1). If the owner has
 * just replaced one heir with another, neither counts as named.
 */
function namedByBoth(a: HeirsTerms, b: HeirsTerms): readonly NamedExecutor[] {
  if (!a.asksNamed) return b.named;
  if (!b.asksNamed) return a.named;
  return a.named.flatMap(({ digest, guardianIndex }) => {
    const again = b.named.find((each) => each.digest === digest);
    // An executor who is a guardian in either policy is barred from voting.
    return again === undefined ? [] : [{ digest, guardianIndex: guardianIndex ?? again.guardianIndex }];
  });
}
