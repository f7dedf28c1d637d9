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

type Signed = Omit<Item, 'backupId'> & { readonly federationId: string; readonly signedAt: number };

/** When one person last signed anything on this device, even for an item that another device has since taken over. */
export function lastActivity(hers: readonly Signed[], all: readonly Signed[], now: number): number {
  const others = all.filter((each) =>
    hers.some((one) => one.federationId === each.federationId && haveSameOwner(one, each, now)),
  );
  return Math.max(...[...hers, ...others].map(({ signedAt }) => signedAt));
}
