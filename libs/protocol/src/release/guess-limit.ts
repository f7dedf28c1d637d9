/** A path's guess limit, and the unlocks by which q guardians raise it. */
import { LIMITS } from '../limits.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import { verifyGuardianStatement, type GuardianStatement } from '../membership/guardian-statement.js';
import type { Membership, SignedBy } from '../membership/membership.js';
import type { Path } from '../statements/fields.js';

declare const verifiedUnlock: unique symbol;
/** One guardian's vote for a higher guess limit. Only {@link verifyUnlock} creates one. */
export interface Unlock {
  readonly [verifiedUnlock]: true;
  readonly guardian: GuardianIndex;
  readonly manifestId: string;
  readonly path: Path;
  readonly limit: number;
  readonly by: SignedBy;
  readonly statement: GuardianStatement<'unlock'>;
}

/** @throws ProtocolError as `verifyGuardianStatement` */
export function verifyUnlock(text: string, membership: Membership): Unlock {
  return unlockOf(verifyGuardianStatement(text, 'unlock', membership));
}

export function unlockOf(statement: GuardianStatement<'unlock'>): Unlock {
  const { manifestId, path, limit } = statement.body;
  const { by } = statement;
  return { guardian: by.index, manifestId, path, limit, by, statement } as unknown as Unlock;
}

/**
 * All claims share a path's counter. If they shared added guesses too, an heir who had spent the first ten to shut his sister
 * out could spend those that guardians add for her, up to the maximum, and nobody could open the backup again (promise 7).
 *
 * @param claimId - null to keep only the unlocks that serve every claim
 */
export const isUnlockFor = ({ statement: { body } }: Unlock, claimId: string | null): boolean =>
  body.claimId === undefined || body.claimId === claimId;

/**
 * Returns a path's guess limit: the q-th highest limit signed by distinct guardians of one config, or the backup's own
 * limit if that is higher. Limits are absolute, so replaying an unlock grants nothing.
 *
 * @param guessLimit - G, from the manifest header
 * @param unlocks - verified, for this path and manifest; duplicates are ignored
 * @returns the limit, excluding successful attempts; unlocks raise it to at most 30
 */
export function limitInForce(guessLimit: number, unlocks: readonly Unlock[], membership: Membership): number {
  const agreed = membership.byConfig(unlocks).map(({ config, signed }) => agreedLimit(signed, config.size));
  return Math.max(guessLimit, Math.min(LIMITS.guessLimitMaximum, Math.max(0, ...agreed)));
}

function agreedLimit(unlocks: readonly Unlock[], size: FederationSize): number {
  const highest = new Map<GuardianIndex, number>();
  for (const { guardian, limit } of unlocks) highest.set(guardian, Math.max(limit, highest.get(guardian) ?? 0));
  return size.highestWithApprovalQuorum(highest.values()) ?? 0;
}

/** The remaining guesses, given the `limit` from `highestAttempt` and the `last` attempt number counted. */
export function guessesLeft(limit: number, last: number): number {
  return Math.max(0, limit - last);
}
