import { setInterval } from 'node:timers';

/**
 * Loaded into a node by `--import`: ends it when the test run that started it is gone, so that a run that was killed leaves
 * no process behind.
 */
const parent = process.ppid;
const everyMs = Number(process.env.WARDKEEP_TEST_PARENT_MS ?? 1000);
setInterval(() => {
  if (process.ppid !== parent) process.kill(process.pid, 'SIGKILL');
}, everyMs).unref();
