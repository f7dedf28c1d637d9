/**
 * An override says that an owner key has been in the wrong hands since a date. What the key did until then stands.
 *
 * A dated override has two jobs, and each has its own reach (docs/protocol/theft.md):
 *
 * - As a *report* it stops widely. It *covers* the key's later acts on all the owner's items, from the q-th signature until
 *   q guardians revoke it. A covered act gives nobody anything, but it is not undone.
 * - As a *permission* it permits narrowly. After a delay it *voids* those acts, on the items that it lists and for its own claim.
 *
 * One scope cannot do both. Suppose that Ada replaces Ben with Cara in March, and that her report wrongly says February. If the
 * report voided acts for every claim, Ben would inherit. If it ended with her claim, a rejection would hand the thief his changes.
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
  /** Null if it consists of `override` statements. Those report nothing, and are a permission for every claim of their kind. */
  readonly claimId: string | null;
  /** When this node had the q-th signature. */
  readonly signedAt: number;
  /** When it was revoked or gave way to a later date; null while it stands. */
  readonly endedAt: number | null;
  /** Set if only her signed choice ends its dispute. Under the others, any later policy of another key does. */
  readonly needsChoice?: boolean;
  /** Set if its claim is known to be under another name than the one in question. */
  readonly isUnderOtherName?: boolean;
  /** Set if guardians signed it for an earlier key, from which this one took the item over. */
  readonly isPassedOn?: boolean;
}

/** The overrides that bear on one item, as one claim sees them. */
export interface Overridden {
  /** Includes those that have ended. */
  readonly reports: readonly KeyOverride[];
  readonly permissions: readonly KeyOverride[];
}

export const isDated = ({ claimId }: KeyOverride): boolean => claimId !== null;
export const isStanding = ({ endedAt }: KeyOverride): boolean => endedAt === null;

/** Marks the overrides whose claim is known to be under another name. */
export const markOtherNames = <Each extends KeyOverride>(
  overrides: readonly Each[],
  isElsewhere: (override: Each) => boolean,
): Each[] => overrides.map((each) => (isElsewhere(each) ? { ...each, isUnderOtherName: true } : each));

/** The standing reports and permissions, each once. */
export const standingOverrides = ({ reports, permissions }: Overridden): KeyOverride[] => [
  ...new Set([...permissions, ...reports.filter(isStanding)]),
];

export const covers = ({ ownerKey, since }: KeyOverride, key: string, acceptedAt: number): boolean =>
  ownerKey === key && (since === null || acceptedAt > since);

/** The permissions that void an act, now or after their delay (promises 3 and 7). */
export const permissionsVoiding = ({ permissions }: Overridden, key: string, acceptedAt: number): KeyOverride[] =>
  permissions.filter((each) => covers(each, key, acceptedAt));

/** When an act becomes void for this claim; null if it stands. Each date has its own delay (promise 2). */
export const voidFrom = (item: Overridden, key: string, acceptedAt: number): number | null =>
  earliest(...permissionsVoiding(item, key, acceptedAt).map(({ effectiveAt }) => effectiveAt));

/** Whether a standing report covers an act. */
export const isSuspect = ({ reports }: Overridden, key: string, acceptedAt: number): boolean =>
  reports.some((each) => isStanding(each) && covers(each, key, acceptedAt));

/** When an act last stopped being covered, even if a new report has followed; null if it never did. */
export function clearedAt({ reports }: Overridden, key: string, acceptedAt: number): number | null {
  const covering = reports.filter((each) => covers(each, key, acceptedAt));
  if (covering.every(isStanding)) return null;
  const isClearAt = (time: number): boolean =>
    covering.every(({ signedAt, endedAt }) => signedAt > time || isReached(endedAt, time));
  return latest(
    ...covering.flatMap(({ endedAt }) => endedAt ?? []).filter((time) => time >= acceptedAt && isClearAt(time)),
  );
}

/** A claim outlasts the delay of its permission by the usual time for a release (promise 7). Null without one. */
export function extendedUntil({ permissions }: Overridden): number | null {
  const dated = permissions.filter(isDated);
  return latest(...dated.map(({ effectiveAt, kind }) => addSeconds(effectiveAt, claimRules(kind).readySeconds)));
}
