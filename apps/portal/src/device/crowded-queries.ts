/** Tracks the queries that wait for their turn at a crowded guardian. A task shows that in its own progress. */
import type { CallOptions } from '@wardkeep/client/browser';
import { useSyncExternalStore } from 'react';
import { advance, NO_PROGRESS } from './progress.js';

const waiting = new Set<object>();
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useIsCrowded = (): boolean => useSyncExternalStore(subscribe, () => waiting.size > 0);

export function noticingCrowd<Result>(ask: (options: Pick<CallOptions, 'onProgress'>) => Promise<Result>) {
  const query = { progress: NO_PROGRESS };
  const show = (progress: typeof NO_PROGRESS): void => {
    query.progress = progress;
    if ((progress.crowded ?? []).length > 0) waiting.add(query);
    else waiting.delete(query);
    for (const listener of listeners) listener();
  };
  return ask({ onProgress: (event) => show(advance(query.progress, event)) }).finally(() => show(NO_PROGRESS));
}
