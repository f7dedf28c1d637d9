/**
 * The pause before a query is repeated, in milliseconds. It equals the time for which the same has been asked, so it doubles with each
 * request, and a page that is left open costs little.
 */
export const backOff = (elapsedMs: number, [firstMs, longestMs]: readonly [number, number]): number =>
  Math.min(longestMs, Math.max(firstMs, elapsedMs));
