/** Links owner keys by take-overs, to tell which items belong to one person. */
import type { ItemRecord, OwnerAct, TakeOverAct } from './records.js';

/** The items of one owner, and which of her statements count for which. */
export interface KeyChain {
  readonly items: readonly ItemRecord[];
  /**
   * A statement by any of her keys counts for all her items, except those that a successor of that key already held. A
   * lost phone that keeps one item thus has no say over the ones that she has recovered.
   */
  countsFor(act: OwnerAct, item: ItemRecord): boolean;
}

/** Groups the items of one identity by owner. */
export function keyChainsOf(items: readonly ItemRecord[]): KeyChain[] {
  const byKey = new Map<string, ItemRecord[]>();
  for (const item of items) for (const key of keysOf(item)) byKey.set(key, [...(byKey.get(key) ?? []), item]);
  const seen = new Set<ItemRecord>();
  return items.flatMap((first) => {
    if (seen.has(first)) return [];
    const itemsOf = (key: string): readonly ItemRecord[] => byKey.get(key) ?? [];
    const keys = reachable(first.ownerKey, (key) => itemsOf(key).flatMap(keysOf));
    const own = [...new Set([...keys].flatMap(itemsOf))];
    for (const item of own) seen.add(item);
    return [chainOf(own, keys)];
  });
}

function chainOf(items: readonly ItemRecord[], keys: ReadonlySet<string>): KeyChain {
  const holders = new Map(items.map((item) => [item, holdersOf(item)]));
  const replacersOf = (key: string): string[] =>
    [...holders.values()].flatMap((each) => each.filter((_, at) => each[at - 1]?.by === key).map(({ by }) => by));
  const takeOvers = items.flatMap(takeOversOf);
  // A recovery gives each item its own key, and one device holds them all.
  const keysBeside = (key: string): string[] => {
    const installer = takeOvers.find(({ by }) => by === key)?.claimId;
    return [key, ...takeOvers.filter(({ claimId }) => claimId === installer).map(({ by }) => by)];
  };
  const successorsOf = (key: string): string[] => keysBeside(key).flatMap(replacersOf);
  return {
    items,
    countsFor({ by, backupId, notBefore, isUnplaced = false }, item) {
      // Guardians accept a statement only from the key that holds the item which it names.
      if (backupId === item.backupId) return true;
      if (!keys.has(by)) return isUnplaced;
      const holder = holders.get(item)?.findLast(({ receivedAt }) => receivedAt <= notBefore)?.by ?? by;
      return holder === by || !reachable(by, successorsOf).has(holder);
    },
  };
}

/** The take-overs that took effect. If a claimant signs two new owner keys, the first wins. */
export const takeOversOf = ({ takeOvers }: ItemRecord): readonly TakeOverAct[] =>
  takeOvers.filter((each) => takeOvers.find(({ claimId }) => claimId === each.claimId) === each);

/** The first commit and the take-overs, oldest first. */
function holdersOf(item: ItemRecord): readonly OwnerAct[] {
  const first = item.commits.toSorted((a, b) => a.backupVersion - b.backupVersion).slice(0, 1);
  return [...first, ...takeOversOf(item).toSorted((a, b) => a.receivedAt - b.receivedAt)];
}

const keysOf = (item: ItemRecord): string[] => [...new Set([item.ownerKey, ...holdersOf(item).map(({ by }) => by)])];

function reachable(start: string, next: (key: string) => readonly string[]): ReadonlySet<string> {
  const found = new Set([start]);
  // A set's iterator also visits what is added meanwhile.
  for (const key of found) for (const other of next(key)) found.add(other);
  return found;
}
