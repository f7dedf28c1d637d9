import type { BrowserClient, CallOptions } from '@wardkeep/client/browser';
import { useCallback, useEffect, useRef, useState } from 'react';
import { portalClient } from './client.js';
import { advance, NO_PROGRESS, type Progress } from './progress.js';
import { trackTask } from './running-tasks.js';

interface Task {
  readonly isRunning: boolean;
  /** The last error, or null. */
  readonly error: unknown;
  readonly progress: Progress;
  /** Never caches the arguments or the result of `work`, because both may contain secrets. */
  readonly run: (work: (client: BrowserClient, options: CallOptions) => Promise<void>) => Promise<void>;
  readonly reset: () => void;
}

/** Runs one client operation at a time, tracks its progress and error, and aborts it on unmount. */
export function useTask(): Task {
  const [isRunning, setRunning] = useState(false);
  const [error, setError] = useState<unknown>(null);
  const [progress, setProgress] = useState<Progress>(NO_PROGRESS);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);
  const run: Task['run'] = useCallback(async (work) => {
    if (running.current !== null) return;
    const controller = new AbortController();
    running.current = controller;
    setRunning(true);
    setError(null);
    setProgress(NO_PROGRESS);
    try {
      const task = work(portalClient(), {
        signal: controller.signal,
        onProgress: (event) => setProgress((before) => advance(before, event)),
      });
      await trackTask(task);
    } catch (thrown) {
      if (!controller.signal.aborted) setError(thrown);
    } finally {
      running.current = null;
      setRunning(false);
    }
  }, []);
  const reset = useCallback(() => setError(null), []);
  return { isRunning, error, progress, run, reset };
}
