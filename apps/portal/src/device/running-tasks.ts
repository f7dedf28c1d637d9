/** Tracks the operations that the user has started, so that a poll does not replace the screen that runs one. */
import { useSyncExternalStore } from 'react';

const running = new Set<Promise<unknown>>();
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useIsTaskRunning = (): boolean => useSyncExternalStore(subscribe, () => running.size > 0);

export function trackTask(task: Promise<void>): Promise<void> {
  running.add(task);
  for (const listener of listeners) listener();
  return task.finally(() => {
    running.delete(task);
    for (const listener of listeners) listener();
  });
}

/** Like `ask`, but holds the response back while a task runs. It then asks again, because the task has outdated it. */
export async function askBetweenTasks<Response>(ask: () => Promise<Response>): Promise<Response> {
  const response = await ask();
  if (running.size === 0) return response;
  await Promise.allSettled(running);
  return askBetweenTasks(ask);
}
