import { readFileSync, writeFileSync } from 'node:fs';

/**
 * Returns the most memory that a process has had resident, in MiB. `maxRSS` would not do: on Linux, a child starts with the
 * peak of its parent.
 */
export function peakMemoryOf(pid = process.pid): number {
  const peak = findPeakMemory(pid);
  if (peak === null) throw new Error(`process ${String(pid)} has no resident memory`);
  return peak;
}

/** Lowers a process's peak to its present resident memory (proc(5)), and returns that. */
export function resetPeakMemory(pid = process.pid): number {
  writeFileSync(`/proc/${String(pid)}/clear_refs`, '5');
  return peakMemoryOf(pid);
}

/** As {@link peakMemoryOf}, or null for a process that has ended, but whose exit is not reported yet. */
export function findPeakMemory(pid: number): number | null {
  const kib = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${String(pid)}/status`, 'utf8'))?.[1];
  return kib === undefined ? null : Number(kib) / 1024;
}
