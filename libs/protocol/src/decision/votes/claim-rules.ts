/** The table of differences between recovery and inheritance claims (docs/protocol/claims.md). */
import { LIMITS } from '../../limits.js';
import type { Path } from '../../statements/fields.js';
import type { FederationPolicies } from '../../statements/membership.js';
import type { Body } from '../../statements/registry.js';

export type ClaimKind = Body<'claim'>['kind'];

interface ClaimRules {
  /** The path that the claim opens. */
  readonly path: Path;
  /** Whether the claimant is not the owner. The claim then names the claimant too, and guardians verify the death. */
  readonly isForHeirs: boolean;
  /** Time allowed from opening to admission; null if no admission is needed. */
  readonly unadmittedSeconds: number | null;
  /** Time allowed for the certificate, from admission if one is needed and from opening otherwise. */
  readonly undecidedSeconds: number;
  /** Time allowed for the release after the delay ends. */
  readonly readySeconds: number;
  /** Delay before an override of the owner key takes effect. */
  readonly overrideSeconds: number;
  /** The federation policy that supplies the default delay. */
  readonly delay: keyof FederationPolicies & `${string}Seconds`;
}

const RULES: Readonly<Record<ClaimKind, ClaimRules>> = Object.freeze({
  recovery: {
    path: 'recovery',
    isForHeirs: false,
    unadmittedSeconds: null,
    undecidedSeconds: LIMITS.claimLifetimeSeconds,
    readySeconds: LIMITS.claimLifetimeSeconds,
    overrideSeconds: LIMITS.overrideSeconds,
    delay: 'recoveryDelaySeconds',
  },
  inheritance: {
    path: 'inheritance',
    isForHeirs: true,
    unadmittedSeconds: LIMITS.unadmittedClaimSeconds,
    undecidedSeconds: LIMITS.undecidedClaimSeconds,
    readySeconds: LIMITS.readySeconds,
    overrideSeconds: LIMITS.overrideForHeirsSeconds,
    delay: 'inheritanceWaitingSeconds',
  },
});

export const claimRules = (kind: ClaimKind): ClaimRules => RULES[kind];

/** The path of a backup that a claim opens, or null. Without an inheritance path, heirs use the recovery path. */
export function claimedPath(kind: ClaimKind, paths: Readonly<Partial<Record<Path, unknown>>>): Path | null {
  const { path, isForHeirs } = RULES[kind];
  if (paths[path] !== undefined) return path;
  return isForHeirs && paths.recovery !== undefined ? 'recovery' : null;
}

/**
 * An override takes effect only after a delay, in which an owner who still has her key can reach the guardians
 * (promise 2).
 *
 * @param knownAt - when this node first had q overrides, in milliseconds since 1970
 * @param kind - the kind of the claim that it was signed for
 */
export function overrideEffectiveAt(knownAt: number, kind: ClaimKind): number {
  return knownAt + claimRules(kind).overrideSeconds * 1000;
}
