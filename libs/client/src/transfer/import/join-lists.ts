/** Joins a list of this device with an imported one. */

/** The device's entries in their order, each combined with its imported twin, and then the other imported ones. */
export function joinLists<T>(
  own: readonly T[],
  imported: readonly T[],
  idOf: (entry: T) => string,
  combine: (own: T, imported: T) => T = (entry) => entry,
): T[] {
  const twins = new Map(imported.map((entry) => [idOf(entry), entry]));
  const joined = own.map((entry) => {
    const twin = twins.get(idOf(entry));
    return twin === undefined ? entry : combine(entry, twin);
  });
  for (const entry of own) twins.delete(idOf(entry));
  return [...joined, ...twins.values()];
}

/** For a list that the state may omit: it stays as the device has it while there is nothing to store. */
export const unlessEmpty = <T>(list: T[], before: T[] | undefined): T[] | undefined =>
  list.length > 0 || before?.length === 0 ? list : undefined;
