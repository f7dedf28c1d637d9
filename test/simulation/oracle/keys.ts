// Which acts of an owner key count for which items.
import type { Act, Item, OwnerHistory, Reading } from './history.js';

/** Whether take-overs until a time have linked two keys. Unrelated keys, as of a phone and a laptop, are separate owners. */
export function areLinked({ items }: OwnerHistory, key: number, other: number, until = Infinity): boolean {
  const links = items.flatMap(({ takeOvers }) => takeOvers).filter(({ at }) => at <= until);
  const reached = new Set([key]);
  for (const each of reached)
    for (const { from, to } of links) if (from === each || to === each) reached.add(from).add(to);
  return reached.has(other);
}

/** Whether what a key did at a time bears on an item. Room: keys that were linked only later may be one owner's or not. */
const isOfSameOwner = ({ owner, item, bound }: Reading, { key, at }: Pick<Act, 'key' | 'at'>): boolean =>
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
  if (!isOfSameOwner(reading, act)) return false;
  const holder = keyOf(item, act.at);
  if (holder === act.key || item.versions[0]!.at > act.at || !leadsTo(owner, act.key, holder)) return true;
  // Room: a device has a key for each item that it recovered, so its successor for one item need not be that for another.
  return bound === 'latest' && !item.takeOvers.some(({ from, at }) => from === act.key && at < act.at);
}

/** Her signs of life: everything that her keys have signed, except unattended updates (promise 5). A version has the date of its policy. */
export const actsOf = ({ items, claims, checkIns }: OwnerHistory): Act[] => [
  ...items.flatMap(({ policies, deletions }) => [
    ...policies.filter(({ isUnattended }) => !isUnattended),
    ...deletions,
  ]),
  ...claims.flatMap(({ vetoes }) => vetoes),
  ...checkIns,
];
