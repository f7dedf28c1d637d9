import { shiftDate } from '../../apps/cli/dist/trial/unbundled/shift-date.js';

/* Loaded into a node by `--import`, as a trial federation does. A test may rewrite the file at any time. */
if (process.env.WARDKEEP_TEST_CLOCK_FILE) shiftDate(process.env.WARDKEEP_TEST_CLOCK_FILE);
