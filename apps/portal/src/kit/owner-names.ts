/** Groups backups by the name that they were enrolled under, because a claim finds the backups of one name. */
import { type IdentityInput, normalizeIdentity } from '@wardkeep/protocol/internal';

export interface OwnerGroup<T> {
  /** Null if this device knows the name of none of the backups. */
  readonly owner: IdentityInput | null;
  readonly items: readonly T[];
}

/** A backup whose name is unknown counts under the first known name. */
export function groupByOwner<T>(
  items: readonly T[],
  findOwner: (item: T) => IdentityInput | null,
  now: number,
): readonly OwnerGroup<T>[] {
  const first = items.map(findOwner).find((owner) => owner !== null) ?? null;
  const groups = new Map<string, OwnerGroup<T>>();
  for (const item of items) {
    const owner = findOwner(item) ?? first;
    const key = owner === null ? '' : normalizeIdentity(owner, now).canonical;
    const group = groups.get(key) ?? { owner, items: [] };
    groups.set(key, { ...group, items: [...group.items, item] });
  }
  return [...groups.values()];
}
