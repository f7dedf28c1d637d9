import { useQueryClient } from '@tanstack/react-query';
import type { CaseView } from '@wardkeep/operator';
import { useEffect } from 'react';
import { isDecidable } from './case-state.js';

/** Maximum delay of `setTimeout`. */
const LONGEST_MS = 2 ** 31 - 1;
/** Margin for a node whose clock is slightly behind. */
const LATER_MS = 1000;

/** The end of the lookup and an owner's changes raise no event for the case, but bear on the decision. */
const POLL_MS = 5000;

/** The next time at which a case changes without any event, in milliseconds since 1970. */
export function nextChange(caseView: CaseView, now: number): number | null {
  const moments = [
    caseView.delayEndsAt,
    caseView.expiresAt,
    ...caseView.backups.flatMap(({ releasableAt, overriddenAt }) => [releasableAt, overriddenAt]),
  ];
  const coming = moments.filter((moment): moment is number => moment !== null && moment + LATER_MS > now);
  return coming.length === 0 ? null : Math.min(...coming) + LATER_MS;
}

/** Refetches a case while it is live, and when its delay ends or it expires, for which the node sends no event. */
export function useFreshAt(caseView: CaseView | undefined): void {
  const queries = useQueryClient();
  const isLive = caseView !== undefined && (isDecidable(caseView) || caseView.status === 'released');
  useEffect(() => {
    if (!isLive) return undefined;
    const refresh = (): void => {
      if (!document.hidden) void queries.invalidateQueries({ queryKey: ['case'] }, { cancelRefetch: false });
    };
    const timer = setInterval(refresh, POLL_MS);
    return () => clearInterval(timer);
  }, [isLive, queries]);
  useEffect(() => {
    const at = caseView === undefined ? null : nextChange(caseView, Date.now());
    if (at === null || at - Date.now() > LONGEST_MS) return undefined;
    const refresh = (): void => {
      for (const key of ['case', 'cases']) void queries.invalidateQueries({ queryKey: [key] });
    };
    const timer = setTimeout(refresh, at - Date.now());
    return () => clearTimeout(timer);
  }, [caseView, queries]);
}
