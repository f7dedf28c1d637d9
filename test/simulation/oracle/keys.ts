// Which acts of an owner key count: for which items, and despite which overrides.
import {
  type Act,
  type Bound,
  type Claim,
  dateOf,
  type Item,
  type Kind,
  type Override,
  type OwnerHistory,
  PERIODS,
  type Situation,
} from './history.js';
import { isRejected, quorumAt, upheld } from './quorums.js';

/** One way to read a situation, for one claim on one item. */
export interface Reading extends Situation {
  readonly claim: Claim;
  readonly item: Item;
  readonly bound: Bound;
  /** The overrides that are taken to be in effect for the claim. The acts that they cover are void. */
  readonly overrides: readonly DatedOverride[];
  /** The overrides that are taken to be signed, under either kind of claim. The acts that they cover are suspect. */
  readonly signed: readonly DatedOverride[];
}

/** An override that may be in effect from `earliest`, and has to be from `latest`. */
export interface DatedOverride extends Override, Readonly<Record<Bound, number>> {
  readonly claim: Claim;
}

/** The overrides that q guardians have signed for an item, including revoked ones. */
export function everOverridden(situation: Situation, item: Item): DatedOverride[] {
  const date = (claim: Claim, override: Override): DatedOverride => {
    const all = override.signatures.filter((each) => each.item === item);
    // Promises 1 and 6: one guardian cannot take back what q have signed.
    const rejections = claim.rejections.filter(({ at }) => at <= quorumAt(situation, all, 'earliest'));
    const signatures = upheld({ ...claim, rejections }, all);
    const from = (bound: Bound): number =>
      dateOf(situation, quorumAt(situation, signatures, bound), bound) + PERIODS[claim.kind].override;
    // Room: the promises do not say whether it outlasts a rejected claim, or can be completed after approvals were voided.
    const early = signatures.filter(({ at }) => at < (claim.voidedAt ?? 0));
    const isCalledOff =
      isRejected(situation, claim, 'latest') || (early.length > 0 && quorumAt(situation, early, 'latest') === Infinity);
    return { ...override, claim, earliest: from('earliest'), latest: isCalledOff ? Infinity : from('latest') };
  };
  return situation.owner.claims
    .flatMap((claim) => claim.overrides.map((override) => date(claim, override)))
    .filter(({ earliest }) => earliest < Infinity);
}

/** Those that stand, under one kind of claim or both, including those whose delay is running. */
export const overridesOf = (situation: Situation, item: Item, kind?: Kind): DatedOverride[] =>
  everOverridden(situation, item).filter(
    ({ claim, revokedAt }) => revokedAt === undefined && claim.kind === (kind ?? claim.kind),
  );

/** An override helps one claimant and hinders another, so one that is in doubt is read both ways. */
export function readingsOf(situation: Situation, claim: Claim, item: Item, bound: Bound): Reading[] {
  const { now } = situation;
  let readings: Reading[] = [{ ...situation, claim, item, bound, overrides: [], signed: [] }];
  for (const override of overridesOf(situation, item)) {
    const isOwnKind = override.claim.kind === claim.kind;
    const signed = readings.map((each) => ({ ...each, signed: [...each.signed, override] }));
    const inEffect = signed.map((each) => ({ ...each, overrides: [...each.overrides, override] }));
    readings = [
      ...(override.latest === Infinity ? readings : []),
      ...(isOwnKind && now >= override.latest ? [] : signed),
      ...(isOwnKind && now >= override.earliest ? inEffect : []),
    ];
  }
  return readings;
}

/** A void act neither gives nor blocks. */
export const isVoid = ({ overrides }: { readonly overrides: readonly Override[] }, act: Act): boolean =>
  overrides.some(({ key, since }) => key === act.key && act.at > since);

/** A suspect act gives nobody anything, but blocks until it is void. */
export const isSuspect = ({ signed }: Reading, act: Act): boolean => isVoid({ overrides: signed }, act);

/** Whether take-overs until a time have linked two keys. Unrelated keys, as of a phone and a laptop, are separate owners. */
export function areLinked({ items }: OwnerHistory, key: number, other: number, until = Infinity): boolean {
  const links = items.flatMap(({ takeOvers }) => takeOvers).filter(({ at }) => at <= until);
  const reached = new Set([key]);
  for (const each of reached)
    for (const { from, to } of links) if (from === each || to === each) reached.add(from).add(to);
  return reached.has(other);
}

/** Whether what a key did at a time bears on an item. Room: keys that were linked only later may be one owner's or not. */
export const isOfSameOwner = ({ owner, item, bound }: Reading, { key, at }: Pick<Act, 'key' | 'at'>): boolean =>
  areLinked(owner, key, item.versions[0]!.key, bound === 'latest' ? Infinity : Math.max(at, item.versions[0]!.at));

export const keyOf = (item: Item, at: number): number =>
  item.takeOvers.findLast((each) => each.at <= at)?.to ?? item.versions[0]!.key;

/** Whether take-overs after a time lead from one key to another. */
export const leadsTo = (owner: OwnerHistory, key: number, successor: number, after = 0): boolean =>
  key === successor ||
  owner.items
    .flatMap(({ takeOvers }) => takeOvers)
    .some(({ from, to, at }) => from === key && at > after && leadsTo(owner, to, successor, at));

/** Whether an act holds a claimant back. It counts for all her items, except those that a successor of its key already held. */
export function counts(reading: Reading, act: Act): boolean {
  const { owner, item, bound } = reading;
  if (isVoid(reading, act) || !isOfSameOwner(reading, act)) return false;
  const holder = keyOf(item, act.at);
  if (holder === act.key || item.versions[0]!.at > act.at || !leadsTo(owner, act.key, holder)) return true;
  // Room: a device has a key for each item that it recovered, so its successor for one item need not be that for another.
  return bound === 'latest' && !item.takeOvers.some(({ from, at }) => from === act.key && at < act.at);
}

/** Everything that her keys have signed (promise 5). A version has the date of its policy. */
export const actsOf = ({ items, claims, checkIns }: OwnerHistory): Act[] => [
  ...items.flatMap(({ policies, deletions }) => [...policies, ...deletions]),
  ...claims.flatMap(({ vetoes }) => vetoes),
  ...checkIns,
];
