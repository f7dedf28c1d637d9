/**
 * What overrides do to the acts of an owner key. An override says that the key has been in the wrong hands since a date.
 * Earlier acts stand. A later act is *suspect* from the q-th signature, under both kinds of claim: it can still restrict, but
 * it permits nothing. After the override's delay the act is *void* for that kind of claim, and no longer restricts either.
 * Times are milliseconds since 1970.
 */
import { addSeconds, earliest, isReached, latest } from '../../times.js';
import { claimRules, type ClaimKind } from '../votes/claim-rules.js';
import type { OverriddenKey } from '../votes/veto.js';

/** One date on which q guardians have agreed, for one key on one item. */
export interface KeyOverride extends OverriddenKey {
  readonly ownerKey: string;
  /** The kind of the claim that it was signed for. */
  readonly kind: ClaimKind;
  /** Null if it consists of `override` statements. Those only void, as they do on releases before 0.12. */
  readonly claimId: string | null;
  /** When this node had the q-th signature. */
  readonly signedAt: number;
  /** When it lapsed, was revoked or gave way to a later date; null while it stands. */
  readonly endedAt: number | null;
  /** Whether its claim has ended or opened an item, so that only q guardians can revoke it. */
  readonly isUpheld: boolean;
}

/** An override as seen from one kind of claim. */
export interface ItemOverride extends KeyOverride {
  readonly isForThisKind: boolean;
}

interface Overridden {
  readonly overrides: readonly ItemOverride[];
}

export const standingOverrides = ({ overrides }: Overridden): ItemOverride[] =>
  overrides.filter(({ endedAt }) => endedAt === null);

const covers = ({ ownerKey, since }: KeyOverride, key: string, acceptedAt: number): boolean =>
  ownerKey === key && (since === null || acceptedAt > since);

/** The overrides that void an act for this kind of claim, now or after their delay (promises 3 and 7). */
export const overridesVoiding = (item: Overridden, key: string, acceptedAt: number): ItemOverride[] =>
  standingOverrides(item).filter((each) => each.isForThisKind && covers(each, key, acceptedAt));

/** When an act becomes void for this kind of claim; null if it stands. Each date has its own delay (promise 2). */
export const voidFrom = (item: Overridden, key: string, acceptedAt: number): number | null =>
  earliest(...overridesVoiding(item, key, acceptedAt).map(({ effectiveAt }) => effectiveAt));

const suspicionsOf = ({ overrides }: Overridden, key: string, acceptedAt: number): ItemOverride[] =>
  overrides.filter((each) => each.claimId !== null && covers(each, key, acceptedAt));

/** Whether q guardians say that a key was in the wrong hands at a time. Its act then gives nobody anything (promise 1). */
export const isSuspect = (item: Overridden, key: string, acceptedAt: number): boolean =>
  suspicionsOf(item, key, acceptedAt).some(({ endedAt }) => endedAt === null);

/** When an act last stopped being suspect, even if a new override has followed; null if it never did. */
export function clearedAt(item: Overridden, key: string, acceptedAt: number): number | null {
  const suspicions = suspicionsOf(item, key, acceptedAt);
  const isClearAt = (time: number): boolean =>
    suspicions.every(({ signedAt, endedAt }) => signedAt > time || isReached(endedAt, time));
  return latest(
    ...suspicions.flatMap(({ endedAt }) => endedAt ?? []).filter((time) => time >= acceptedAt && isClearAt(time)),
  );
}

/** A claim outlasts the delay of its own override by the usual time for a release (promise 7). Null without one. */
export function extendedUntil(item: Overridden, { claimId }: { readonly claimId: string }): number | null {
  const own = standingOverrides(item).filter((each) => each.claimId === claimId);
  return latest(...own.map(({ effectiveAt, kind }) => addSeconds(effectiveAt, claimRules(kind).readySeconds)));
}
