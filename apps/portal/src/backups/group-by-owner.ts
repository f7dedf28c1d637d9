import { type CheckUpResult, haveSameOwner } from '@wardkeep/client/internal';

type Item = Parameters<typeof haveSameOwner>[0] & { readonly backupId: string };

/** Groups items by person. Spouses share phones, so an item without a name joins others only if one death notice covers them. */
export function groupByOwner<Each extends Item>(
  items: readonly Each[],
  deaths: CheckUpResult['deaths'],
  now: number,
): Each[][] {
  const noticesOf = ({ backupId }: Item) =>
    deaths.filter((each) => each.backupId === backupId).map(({ heardAt }) => heardAt);
  const belongTogether = (a: Item, b: Item): boolean =>
    haveSameOwner(a, b, now) || (!(a.identity && b.identity) && noticesOf(a).some((at) => noticesOf(b).includes(at)));
  const groups: Each[][] = [];
  for (const item of items) {
    const group = groups.find((each) => each.some((other) => belongTogether(item, other)));
    if (group === undefined) groups.push([item]);
    else group.push(item);
  }
  return groups;
}
