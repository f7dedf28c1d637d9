/** Shows a check-up without its slow guardians, and adds their answers when they arrive. */
import type { QueryClient, QueryKey } from '@tanstack/react-query';
import type { CheckUpResult } from '@wardkeep/client/internal';
import { keepWarnings } from './keep-warnings.js';

interface Stages {
  quickly(): Promise<CheckUpResult>;
  fully(signal: AbortSignal): Promise<CheckUpResult>;
}

/** The function of a check-up's query. It replaces the query's data later if a guardian was slow. */
export async function checkUpInStages(queries: QueryClient, key: QueryKey, stages: Stages): Promise<CheckUpResult> {
  const queryKey = ['late-answers', ...key];
  // An earlier result must not replace this one: she may have vetoed since.
  await queries.cancelQueries({ queryKey });
  const found = await stages.quickly();
  const queryFn = async ({ signal }: { readonly signal: AbortSignal }): Promise<null> => {
    const whole = await stages.fully(signal);
    if (!signal.aborted) queries.setQueryData<CheckUpResult>(key, (shown) => shown && keepWarnings(shown, whole));
    return null;
  };
  // If this is cancelled or fails, the page goes on saying who has not answered, and the next check-up asks again.
  if (found.outcomes.some(({ outcome }) => outcome === 'skipped'))
    queries.query({ queryKey, queryFn, staleTime: 0, gcTime: 0 }).catch(() => null);
  return keepWarnings(queries.getQueryData<CheckUpResult>(key), found);
}
