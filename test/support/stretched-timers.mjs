/*
 * A preload for nodes that share a few cores with dozens of others. It stretches their time-outs and the intervals of their regular
 * work, which assume a machine for each node. Short timers, such as the delay of a push, stay as they are.
 */

const SHORTEST_STRETCHED_MS = 3000;
const FACTOR = 10;
const LONGEST_TIMER_MS = 2 ** 31 - 1;

const stretch = (ms) => (ms >= SHORTEST_STRETCHED_MS ? Math.min(FACTOR * ms, LONGEST_TIMER_MS) : ms);

const { AbortSignal, performance, setTimeout: startTimer } = globalThis;
const { timeout } = AbortSignal;
globalThis.setTimeout = (run, ms, ...args) => startTimer(run, stretch(ms), ...args);
AbortSignal.timeout = (ms) => timeout.call(AbortSignal, stretch(ms));

// A task whose stretched timer seemed overdue would ignore requests to run earlier.
const now = performance.now.bind(performance);
performance.now = () => now() / FACTOR;
