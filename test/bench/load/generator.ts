import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Prepared, Sender } from './sender.js';

/** Clients of a closed loop: more than a node runs at once, and fewer than it lets wait. */
const CLIENTS = 32;
/** The start of a step, in which few operations have completed, does not count towards its throughput. */
const RAMP = 0.25;

/** Requests that one client sends in order, such as stage and commit. */
export interface Operation {
  readonly requests: readonly Prepared[];
  /** Called with each successful response. */
  readonly onResponse: (step: number, json: string) => void;
}

/** One step of open-loop load. Rates are operations a second. */
export interface Step {
  readonly offered: number;
  readonly throughput: number;
  /** Fraction of the operations. */
  readonly shed: number;
  /** Latency of the completed operations, in milliseconds from their scheduled start. */
  readonly p50: number;
  readonly p99: number;
}

/** The nearest-rank percentile. */
export function percentile(samples: readonly number[], percent: number): number {
  const found = samples.toSorted((a, b) => a - b)[Math.ceil((samples.length * percent) / 100) - 1];
  if (found === undefined) throw new RangeError('a percentile needs samples');
  return found;
}

/** Returns the number of requests that succeeded before one was shed. */
export async function perform(sender: Sender, { requests, onResponse }: Operation, turn: number): Promise<number> {
  for (const [step, request] of requests.entries()) {
    const json = await sender.send(request, turn);
    if (json === null) return step;
    onResponse(step, json);
  }
  return requests.length;
}

/** Keeps the node busy until all operations are done, and returns their rate a second. */
export async function closedLoop(sender: Sender, operations: readonly Operation[]): Promise<number> {
  const next = operations.entries();
  const start = performance.now();
  const client = async (): Promise<void> => {
    for (const [turn, operation] of next) {
      if ((await perform(sender, operation, turn)) < operation.requests.length)
        throw new Error(`the node shed a request with only ${String(CLIENTS)} clients`);
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, client));
  return (operations.length * 1000) / (performance.now() - start);
}

/**
 * Calls `start` at Poisson-distributed times, whether or not earlier calls have finished, and waits for all of them.
 *
 * @param start - gets the scheduled time; returns null to end early
 * @returns the milliseconds for which calls were started
 */
export async function arrivals(
  perSecond: number,
  forMs: number,
  start: (dueAt: number, turn: number) => Promise<void> | null,
): Promise<number> {
  const begun = performance.now();
  const failures: unknown[] = [];
  const running: Promise<unknown>[] = [];
  let offsetMs = 0;
  for (; offsetMs < forMs && failures.length === 0; offsetMs -= (Math.log(1 - Math.random()) * 1000) / perSecond) {
    while (performance.now() < begun + offsetMs) await sleep(begun + offsetMs - performance.now());
    const started = start(begun + offsetMs, running.length);
    if (started === null) break;
    running.push(started.catch((error: unknown) => failures.push(error)));
  }
  await Promise.all(running);
  if (failures.length > 0) throw failures[0];
  return Math.min(offsetMs, forMs);
}

/**
 * Offers operations at a fixed rate, up to saturation. One that is shed untouched goes back into the pool, as a new
 * client's.
 */
export async function openLoop(sender: Sender, pool: Operation[], offered: number, forMs: number): Promise<Step> {
  const begun = performance.now();
  const done: { readonly atMs: number; readonly tookMs: number }[] = [];
  let shed = 0;
  const offer = async (operation: Operation, dueAt: number, turn: number): Promise<void> => {
    const steps = await perform(sender, operation, turn);
    const now = performance.now();
    if (steps === 0) pool.push(operation);
    if (steps === operation.requests.length) done.push({ atMs: now - begun, tookMs: now - dueAt });
    else shed += 1;
  };
  const lastedMs = await arrivals(offered, forMs, (dueAt, turn) => {
    const operation = pool.pop();
    return operation === undefined ? null : offer(operation, dueAt, turn);
  });
  const counted = done.filter(({ atMs }) => atMs >= lastedMs * RAMP && atMs < lastedMs).length;
  const latencies = done.map(({ tookMs }) => tookMs);
  return {
    offered,
    throughput: (counted * 1000) / (lastedMs * (1 - RAMP)),
    shed: shed / (shed + done.length),
    p50: percentile(latencies, 50),
    p99: percentile(latencies, 99),
  };
}
