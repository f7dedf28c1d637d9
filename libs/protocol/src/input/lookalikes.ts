/** Reads bech32 that was copied from paper. */

/** Bech32 has no `o`, `i` or `1` after its prefix, so they stand for the characters that they resemble. Takes lower case. */
export const foldLookalikes = (data: string): string => data.replaceAll('o', '0').replace(/[i1]/g, 'l');
