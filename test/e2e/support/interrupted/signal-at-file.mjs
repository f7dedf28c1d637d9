import { watch } from 'node:fs';

/**
 * Loaded into a process by `--import`: signals it as soon as something appears in a folder. The watcher shares the process's event
 * loop, so the process cannot finish first, however slow the test is.
 */
const { WARDKEEP_TEST_SIGNAL_IN: folder = '', WARDKEEP_TEST_SIGNAL: signal } = process.env;

const watcher = watch(folder, { persistent: false }, () => {
  watcher.close();
  process.kill(process.pid, signal);
});
