import { readFileSync } from 'node:fs';

/**
 * Returns the most memory that a process has had resident, in MiB. `maxRSS` would not do: on Linux, a child starts with the
 * peak of its parent.
 */
export function peakMemoryOf(pid = process.pid): number {
  const kib = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${String(pid)}/status`, 'utf8'))?.[1];
  if (kib === undefined) throw new Error(`process ${String(pid)} has no resident memory`);
  return Number(kib) / 1024;
}
