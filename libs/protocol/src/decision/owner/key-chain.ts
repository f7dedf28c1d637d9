/** Links owner keys by take-overs, to tell which items belong to one person. */
import { isLockedByName } from '../../statements/wordless-paths.js';
import type { KeyChange } from './owner-history.js';
import type { ItemRecord, OwnerAct, TakeOverAct } from './records.js';

/** The items of one owner, and which of her statements count for which. */
export interface KeyChain<Item = ItemRecord> {
  readonly id: string;
  readonly items: readonly Item[];
  /**
   * A statement by any of the owner's keys counts for all her items, later ones included (promises 3 and 5). The exception:
   * once she has recovered an item, new statements from the lost device no longer apply to that item (promise 7).
   */
  countsFor(act: OwnerAct, item: ItemRecord): boolean;
}

/** Groups the items of one identity by owner: two items have one owner if a key or take-overs link them. */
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
  const holders = new Map(items.map((item) => [item.backupId, holdersOf(item)]));
  const changes = items.flatMap(keyChangesOf);
  const proven = provenChangesOf(items);
  return {
    id: [...keys].sort().join(),
    items,
    countsFor({ by, backupId, notBefore, isUnplaced = false }, item) {
      // Guardians accept a statement only from the key that holds the item which it names.
      if (backupId === item.backupId) return true;
      if (!keys.has(by)) return isUnplaced;
      if (proven.length < changes.length && !keysWithSay(item, changes, proven).has(by)) return false;
      const holder = holders.get(item.backupId)?.findLast(({ receivedAt }) => receivedAt <= notBefore)?.by;
      return holder === undefined || !isSuccessorKey(holder, by, changes);
    },
  };
}

/** The key changes of some items, without those by a version that is locked by a name. */
export function provenChangesOf(items: readonly ItemRecord[]): KeyChange[] {
  const byName = new Set(
    items.flatMap((item) =>
      item.takeOvers.filter((act) => isTakenByName(item, act)).map(({ claimId }) => `${item.backupId}/${claimId}`),
    ),
  );
  return items.flatMap(keyChangesOf).filter(({ backupId, claimId }) => !byName.has(`${backupId}/${claimId}`));
}

/**
 * She may take over a planted backup, to move its funds. That joins the planter's key to her chain, but must give neither it nor
 * its other successors a say over her items (promise 7). So a take-over by name leads from the former key to the new one, and
 * back only for items that the new key enrols, which keep what the former key had said before (promise 3).
 */
function keysWithSay(
  item: ItemRecord,
  changes: readonly KeyChange[],
  proven: readonly KeyChange[],
): ReadonlySet<string> {
  const holders = holdersOf(item).map(({ by }) => by);
  const before = (all: readonly KeyChange[], key: string) => all.filter(({ to }) => to === key).map(({ from }) => from);
  const after = (key: string) => changes.filter(({ from }) => from === key).map(({ to }) => to);
  const linked = [...holders, item.ownerKey].flatMap((start) => [
    ...reachable(start, (key) => [...after(key), ...before(proven, key)]),
  ]);
  return new Set([...linked, ...reachable(holders[0] ?? item.ownerKey, (key) => before(changes, key))]);
}

/** Whether take-overs lead from the device of a former key to another key. */
function isSuccessorKey(key: string, former: string, changes: readonly KeyChange[]): boolean {
  const replacersOf = (each: string): string[] => changes.filter(({ from }) => from === each).map(({ to }) => to);
  return key !== former && reachable(former, (each) => keysOfDevice(each, changes).flatMap(replacersOf)).has(key);
}

/**
 * The keys that one claim installed belong to one device. A recovery installs one key for all of an owner's items, but
 * stored take-overs can have one for each item, and guardians accept both.
 */
function keysOfDevice(key: string, changes: readonly KeyChange[]): string[] {
  const installer = changes.find(({ to }) => to === key)?.claimId;
  return [key, ...changes.filter(({ claimId }) => claimId === installer).map(({ to }) => to)];
}

/** The take-overs that took effect. If a claimant signs two new owner keys, the first wins. */
export const takeOversOf = ({ takeOvers }: ItemRecord): readonly TakeOverAct[] =>
  takeOvers.filter((each) => takeOvers.find(({ claimId }) => claimId === each.claimId) === each);

/** Whether a claimant took an item over without knowing any secret of its owner's. */
export const isTakenByName = ({ versions }: ItemRecord, { isByName, manifestId }: TakeOverAct): boolean =>
  isByName === true || versions.some((each) => each.manifestId === manifestId && isLockedByName(each));

/** The first commit and the take-overs, oldest first. */
function holdersOf(item: ItemRecord): readonly (OwnerAct | TakeOverAct)[] {
  const first = item.commits.toSorted((a, b) => a.backupVersion - b.backupVersion).slice(0, 1);
  return [...first, ...takeOversOf(item).toSorted((a, b) => a.receivedAt - b.receivedAt)];
}

/** An item's own take-overs, and those that were reported with it. */
export function keyChangesOf(item: ItemRecord): KeyChange[] {
  const own = holdersOf(item).flatMap((act, at, holders) =>
    'claimId' in act
      ? [{ backupId: item.backupId, claimId: act.claimId, from: (holders[at - 1] ?? act).by, to: act.by }]
      : [],
  );
  return [...own, ...(item.history?.keyChanges ?? [])];
}

function keysOf(item: ItemRecord): string[] {
  const reported = item.history?.keyChanges.flatMap(({ from, to }) => [from, to]) ?? [];
  return [...new Set([item.ownerKey, ...holdersOf(item).map(({ by }) => by), ...reported])];
}

export function reachable(start: string, next: (key: string) => readonly string[]): ReadonlySet<string> {
  const found = new Set([start]);
  // A set's iterator also visits what is added meanwhile.
  for (const key of found) for (const other of next(key)) found.add(other);
  return found;
}
