/** Tracks the operations that the user has started, so that a poll does not replace the screen that runs one. */

const running = new Set<Promise<unknown>>();

export function trackTask(task: Promise<void>): Promise<void> {
  running.add(task);
  return task.finally(() => running.delete(task));
}

/** Like `ask`, but holds the response back while a task runs. It then asks again, because the task has outdated it. */
export async function askBetweenTasks<Response>(ask: () => Promise<Response>): Promise<Response> {
  const response = await ask();
  if (running.size === 0) return response;
  await Promise.allSettled(running);
  return askBetweenTasks(ask);
}
