import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const EXIT_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** Signals within this many milliseconds count as one Ctrl-C, which arrives from both the terminal and npm. */
const DEBOUNCE_MS = 1000;
/** Each pass but the last can meet one write that was under way, and there are a few for each node. */
const REMOVAL_PASSES = 50;

/** A working folder with cleanup that runs however the process exits. */
export interface Scratch {
  readonly folder: string;
  /** Registers a synchronous cleanup callback, which also runs on a signal. */
  atEnd(work: () => void): void;
  /** Runs the cleanup now. */
  clean(): void;
  /** Resolves on the first signal, so that the caller can shut down gracefully. A second signal exits immediately. */
  untilStopped(): Promise<void>;
}

/**
 * Creates a folder that is removed when the process exits: on success, failure or Ctrl-C.
 *
 * @param name - part of the temporary folder's name
 * @param choice - a folder to use instead, and whether to keep it
 */
export function makeScratch(name: string, choice: { readonly folder?: string; readonly keep?: boolean } = {}): Scratch {
  const folder = choice.folder ?? mkdtempSync(join(tmpdir(), `wardkeep-${name}-`));
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const works: (() => void)[] = [];
  let isClean = false;
  const clean = (): void => {
    if (isClean) return;
    isClean = true;
    for (const work of works.reverse()) work();
    if (choice.keep !== true) removeFolder(folder);
  };
  process.once('exit', clean);
  const untilStopped = catchSignals((signal) => {
    clean();
    process.exit(signal === 'SIGINT' ? 130 : 143);
  });
  return { folder, clean, atEnd: (work) => works.push(work), untilStopped };
}

/** A write that was under way, such as a node's last log line, can create a file during the removal. */
export function removeFolder(folder: string): void {
  rmSync(folder, { recursive: true, force: true, maxRetries: REMOVAL_PASSES, retryDelay: 1 });
}

/**
 * The listeners are installed once and never replaced, because a signal that arrives during a swap would be lost.
 */
function catchSignals(end: (signal: NodeJS.Signals) => void): () => Promise<void> {
  let onFirst: (() => void) | null = null;
  let first = Number.POSITIVE_INFINITY;
  for (const signal of EXIT_SIGNALS) {
    process.on(signal, () => {
      if (onFirst === null || Date.now() > first + DEBOUNCE_MS) end(signal);
      first = Math.min(first, Date.now());
      onFirst?.();
    });
  }
  return async () => {
    // Nothing else keeps the process alive.
    const alive = setInterval(() => undefined, 60_000);
    await new Promise<void>((resolve) => (onFirst = resolve));
    clearInterval(alive);
  };
}
