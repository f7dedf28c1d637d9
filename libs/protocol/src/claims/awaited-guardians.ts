/** Whom a claim is waiting for while restored guardians release nothing. It decides no release. */
import type { FederationSize } from '../membership/federation-size.js';

/** A guardian whom a claimant should call. */
export interface AwaitedGuardian {
  readonly index: number;
  readonly name: string;
  readonly contact: string;
}

/** The guardians who must restart all waits before anyone knows a release date. */
export interface AwaitedGuardians {
  /** In the order of their indexes. */
  readonly guardians: readonly AwaitedGuardian[];
  /** How many of them are enough. */
  readonly needed: number;
}

/**
 * A guardian with a gap in its records releases nothing, and reports only the earliest date that a restart of its waits would
 * allow. That date moves on with the clock. So no date is known until q guardians are without a gap (promises 10 and 11).
 *
 * Silent guardians are named only if too few others are left.
 *
 * @param gaps - whether each guardian that responded has a gap, by index
 * @param contacts - the latest contacts by index, where they differ from the config's
 * @returns null if nobody reports a gap, or q guardians have none
 */
export function findAwaitedGuardians(
  gaps: ReadonlyMap<number, boolean>,
  { guardians, size }: { readonly guardians: readonly AwaitedGuardian[]; readonly size: FederationSize },
  contacts: ReadonlyMap<number, string> = new Map(),
): AwaitedGuardians | null {
  const withGap = guardians.filter(({ index }) => gaps.get(index) === true);
  const whole = guardians.filter(({ index }) => gaps.get(index) === false);
  const lacking = size.approvalThreshold - whole.length;
  if (withGap.length === 0 || lacking <= 0) return null;
  const awaited = withGap.length >= lacking ? withGap : guardians.filter((guardian) => !whole.includes(guardian));
  return {
    guardians: awaited.map(({ index, name, contact }) => ({ index, name, contact: contacts.get(index) ?? contact })),
    needed: lacking,
  };
}
