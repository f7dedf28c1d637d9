import type { QueryState } from '@tanstack/react-query';

export interface RepeatedQuery<Data> {
  readonly state: Pick<QueryState<Data>, 'data' | 'error' | 'dataUpdatedAt' | 'errorUpdatedAt'>;
}

/** The first and the longest pause, in milliseconds. */
export type Pauses = readonly [firstMs: number, longestMs: number];

/** `error` alone does not tell: a query without data clears it for each new attempt. */
export const hasFailed = ({ state }: RepeatedQuery<unknown>): boolean =>
  state.error !== null || state.errorUpdatedAt > state.dataUpdatedAt;

const runs = new WeakMap<object, { readonly pauses: Pauses | null; readonly since: number }>();

/**
 * The pause before a query is repeated. It equals the time for which the query has had these `pauses`, so it doubles with each request
 * and a page that is left open costs little. It starts short again when the outcome changes, as after a first failure.
 *
 * @param pauses - null if the query is not repeated at present
 */
export function backOff(query: RepeatedQuery<unknown>, pauses: Pauses | null): number | false {
  const endedAt = Math.max(query.state.dataUpdatedAt, query.state.errorUpdatedAt);
  const last = runs.get(query);
  const since = last?.pauses === pauses ? last.since : Date.now();
  runs.set(query, { pauses, since });
  return pauses !== null && Math.min(pauses[1], Math.max(pauses[0], endedAt - since));
}
