/* The counters of `jest --coverage` in a worker. */

/** The environment variable by which the runner asks its workers for coverage. */
export const COVERAGE_SWITCH = 'JEST_COLLECTS_COVERAGE';
/** The global in which instrumented files count. */
export const COUNTERS = '__coverageCounters__';

/** The paths of the files that Jest has been told about. */
const reported = new Set();

const hasRun = ({ s, f }) => [s, f].some((counts) => Object.values(counts).some((count) => count > 0));

/** Resets Istanbul's counters of statements, functions and branches. */
function reset({ s, f, b }) {
  for (const counts of [s, f, ...Object.values(b)]) for (const id of Object.keys(counts)) counts[id] = 0;
}

/**
 * Takes the counts since the previous call. The specs of a worker share their modules, and Jest adds up the results of all specs,
 * so a running total would count the earlier specs again.
 * @returns {Record<string, object>} Istanbul's data by file
 */
export function takeCounts() {
  const taken = {};
  for (const [path, file] of Object.entries(globalThis[COUNTERS] ?? {})) {
    if (reported.has(path) && !hasRun(file)) continue;
    reported.add(path);
    taken[path] = globalThis.structuredClone(file);
    reset(file);
  }
  return taken;
}
