import type { QueryState } from '@tanstack/react-query';
import type { CheckUpResult } from '@wardkeep/client/internal';
import { backOff } from '../device/back-off.js';

export const FRESH_MS = 60_000;
/** The first and the longest pause. A claim waits for days, and guardians warn her of it in other ways too. */
const HEARD_MS = [FRESH_MS, 15 * 60_000] as const;
const UNHEARD_MS = [15_000, 5 * 60_000] as const;

/** A page's query lives as long as the page. */
const openedAt = new WeakMap<object, number>();

/** Milliseconds until a page that is left open repeats its check-up. */
export function checkUpPause(query: { readonly state: QueryState<Pick<CheckUpResult, 'isHeard'>> }): number {
  const { data, dataUpdatedAt, errorUpdatedAt } = query.state;
  const since = openedAt.get(query) ?? Date.now();
  openedAt.set(query, since);
  return backOff(Math.max(dataUpdatedAt, errorUpdatedAt) - since, data?.isHeard === true ? HEARD_MS : UNHEARD_MS);
}
