import type { CheckUpResult } from '@wardkeep/client/internal';
import { backOff, hasFailed, type Pauses, type RepeatedQuery } from '../device/back-off.js';

export const FRESH_MS = 60_000;
/** A claim waits for days, and guardians warn her of it in other ways too. */
const HEARD: Pauses = [FRESH_MS, 15 * 60_000];
const UNHEARD: Pauses = [15_000, 5 * 60_000];

/** Milliseconds until a page that is left open repeats its check-up. */
export function checkUpPause(query: RepeatedQuery<Pick<CheckUpResult, 'isHeard'>>): number | false {
  return backOff(query, !hasFailed(query) && query.state.data?.isHeard === true ? HEARD : UNHEARD);
}
