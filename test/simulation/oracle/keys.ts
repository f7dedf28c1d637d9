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
  /** The overrides that are taken to count. */
  readonly overrides: readonly DatedOverride[];
}

/** An override that may count from `earliest`, and has to from `latest`. */
export interface DatedOverride extends Override, Readonly<Record<Bound, number>> {
  readonly claim: Claim;
}

/** The overrides that q guardians uphold for an item and a kind of claim, including those whose delay is running. */
export function overridesOf(situation: Situation, item: Item, kind: Kind): DatedOverride[] {
  const date = (claim: Claim, override: Override): DatedOverride => {
    const signatures = upheld(claim, override.signatures).filter((each) => each.item === item);
    const from = (bound: Bound): number =>
      dateOf(situation, quorumAt(situation, signatures, bound), bound) + PERIODS[kind].override;
    // Room: the promises do not say whether it outlasts a claim that was called off, or approvals that were voided.
    const isCalledOff =
      claim.isWithdrawn ||
      isRejected(situation, claim, 'latest') ||
      signatures.some(({ at }) => at < (claim.voidedAt ?? 0));
    return { ...override, claim, earliest: from('earliest'), latest: isCalledOff ? Infinity : from('latest') };
  };
  return situation.owner.claims
    .filter((claim) => claim.kind === kind)
    .flatMap((claim) => claim.overrides.map((override) => date(claim, override)))
    .filter(({ earliest }) => earliest < Infinity);
}

/** An override helps one claimant and hinders another, so one that is in doubt is read both ways. */
export function readingsOf(situation: Situation, claim: Claim, item: Item, bound: Bound): Reading[] {
  let sets: DatedOverride[][] = [[]];
  for (const override of overridesOf(situation, item, claim.kind)) {
    if (situation.now < override.earliest) continue;
    sets = [...sets.map((set) => [...set, override]), ...(situation.now < override.latest ? sets : [])];
  }
  return sets.map((overrides) => ({ ...situation, claim, item, bound, overrides }));
}

export const isVoid = ({ overrides }: Pick<Reading, 'overrides'>, act: Act): boolean =>
  overrides.some(({ key, since }) => key === act.key && act.at > since);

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
  if (isVoid(reading, act)) return false;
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
