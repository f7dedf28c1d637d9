/** Ends a child process when its parent dies. The node and the command line share it, and pass in Node.js's `spawn`. */

/** What this file uses of a `ChildProcess`. */
interface Process {
  readonly pid?: number | undefined;
  kill(signal: 'SIGKILL'): unknown;
  once(event: 'exit' | 'error', listener: () => void): unknown;
}

interface WatcherOptions {
  readonly stdio: ['pipe', 'ignore', 'ignore'];
  readonly env: Record<string, never>;
  readonly cwd: string;
  readonly detached: boolean;
}

/**
 * Has a child signalled as soon as this process ends, even by `kill -9`, which runs no handler.
 *
 * A shell waits on a pipe that this process never writes to. The kernel closes the pipe when this process ends, and the
 * shell then sends the signal. The child needs no code for this, and keeps its own process id, signals and exit code.
 *
 * @param signal - `TERM` for a child that must clean up after itself.
 */
export function tieToParent(
  spawn: (program: string, args: readonly string[], options: WatcherOptions) => Process,
  child: Process,
  signal: 'KILL' | 'TERM',
): void {
  if (child.pid === undefined) return;
  const watcher = spawn('/bin/sh', ['-c', `read _; kill -${signal} ${String(child.pid)}`], {
    stdio: ['pipe', 'ignore', 'ignore'],
    env: {},
    cwd: '/',
    // Otherwise a first Ctrl-C would end the watcher, and a second one the parent.
    detached: true,
  });
  // On a system without a shell, the child still does its work.
  watcher.once('error', () => undefined);
  // From then on, the id can be another process's.
  child.once('exit', () => watcher.kill('SIGKILL'));
}
