import { existsSync, readdirSync, readFileSync } from 'node:fs';

const NS_PER_MS = 1e6;

/** Whether the system reports the CPU time of other processes, as Linux does. */
export const canReadCpuTime = existsSync('/proc/self/schedstat');

/** CPU time that the current threads of these processes have used, in milliseconds. `stat` counts only in steps of 10 ms. */
export function cpuTimeOf(pids: readonly number[]): number {
  const threads = pids.flatMap((pid) => {
    const folder = `/proc/${String(pid)}/task`;
    return readdirSync(folder).map((thread) => `${folder}/${thread}/schedstat`);
  });
  return threads.reduce((sum, path) => sum + nanosecondsIn(path), 0) / NS_PER_MS;
}

function nanosecondsIn(path: string): number {
  try {
    return Number.parseInt(readFileSync(path, 'utf8'), 10);
  } catch (error) {
    // The thread has ended since it was listed.
    if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ESRCH')) return 0;
    throw error;
  }
}

/** CPU time of this process, in milliseconds. It includes the threads of Argon2id, which end with each call. */
export function ownCpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/**
 * Starts watching how much CPU time the host of a virtual machine withholds, which Linux reports as steal time.
 *
 * @returns a function that gives its fraction of all CPU time since then; 0 where it is not reported
 */
export function watchStealTime(): () => number {
  if (!canReadCpuTime) return () => 0;
  // The fields are user, nice, system, idle, iowait, irq, softirq and steal.
  const read = (): number[] => readFileSync('/proc/stat', 'utf8').split(/\s+/, 9).slice(1).map(Number);
  const before = read();
  return () => {
    const ticks = read().map((each, at) => each - before[at]!);
    return (
      ticks.at(-1)! /
      Math.max(
        1,
        ticks.reduce((sum, each) => sum + each),
      )
    );
  };
}
