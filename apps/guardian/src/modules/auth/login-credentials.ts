/** Browsers reject a long `allowCredentials`: Firefox above 20 entries, Chromium above 64. */
const MAX_LISTED = 20;

interface OwnedPasskey {
  readonly id: string;
  readonly operator_name: string;
}

/**
 * Selects the passkeys that a login offers. A non-resident key works only if its id is listed, but a list per name
 * would show unauthenticated clients which operators exist. Every name therefore gets the passkeys of the whole node.
 * If those are too many, names are hashed into groups, whether they exist or not, and a name gets its group's.
 *
 * @param name - Null if the client gave none. With too many passkeys the list is then empty, which offers resident keys.
 * @param hash - A keyed hash of a name.
 */
export function selectLoginCredentials(
  all: readonly OwnedPasskey[],
  name: string | null,
  hash: (name: string) => Uint8Array,
): readonly OwnedPasskey[] {
  if (all.length <= MAX_LISTED) return all;
  if (name === null) return [];
  const numberOf = (text: string): number => Buffer.from(hash(text)).readUInt32BE();
  const numbers = all.map(({ operator_name }) => numberOf(operator_name));
  const fitsIn = (groups: number): boolean => {
    const sizes = new Array<number>(groups).fill(0);
    for (const number of numbers) sizes[number % groups] = (sizes[number % groups] ?? 0) + 1;
    return sizes.every((size) => size <= MAX_LISTED);
  };
  let groups = Math.ceil(all.length / MAX_LISTED);
  while (groups < all.length && !fitsIn(groups)) groups++;
  const own = numberOf(name) % groups;
  return all.filter((_, at) => (numbers[at] ?? 0) % groups === own);
}
