/** Network fault injection: dropped, delayed, altered and replayed messages. */
import { withBody, type TestResponse, type TestRequest, type TestTransport } from './transport.js';

/** Middleware that injects one fault. */
export type Fault = (
  request: TestRequest,
  next: (request: TestRequest) => Promise<TestResponse>,
) => Promise<TestResponse>;

/** Selects requests by a substring of the URL or path, or by a predicate. */
type Which = string | ((request: TestRequest) => boolean);

/** Wraps a transport in faults, the first one outermost. */
export function withFaults(transport: TestTransport, ...faults: readonly Fault[]): TestTransport {
  const send = faults.reduceRight<TestTransport['send']>(
    (next, fault) => (request) => fault(request, next),
    (request) => transport.send(request),
  );
  return { send };
}

/** Drops the first `times` matching requests before they arrive; all by default. */
export function drop(which: Which, times = Number.POSITIVE_INFINITY): Fault {
  let left = times;
  return async (request, next) => {
    if (!picks(which, request) || left-- <= 0) return next(request);
    throw new Error('dropped');
  };
}

/** Drops the first `times` matching responses after the node has handled the request; all by default. */
export function dropResponse(which: Which, times = Number.POSITIVE_INFINITY): Fault {
  let left = times;
  return async (request, next) => {
    const answer = await next(request);
    if (!picks(which, request) || left-- <= 0) return answer;
    throw new Error('answer dropped');
  };
}

/** Delays matching responses by `ms` on the given clock. */
export function delay(
  which: Which,
  ms: number,
  clock: { sleep(ms: number, signal?: AbortSignal): Promise<void> },
): Fault {
  return async (request, next) => {
    if (picks(which, request)) await clock.sleep(ms, request.signal);
    return next(request);
  };
}

/** Simulates a Byzantine node: `change` replaces the honest response body, and a scripted node signs the result. */
export function lie(which: Which, change: (body: never, request: TestRequest) => unknown): Fault {
  return async (request, next) => {
    const answer = await next(request);
    return picks(which, request) ? withBody(answer, change(answer.body as never, request)) : answer;
  };
}

/**
 * Changes one character in a field of the response body.
 *
 * @param at - position in the text; counted from the end if negative
 */
export function flip(which: Which, field: string, at: number): Fault {
  return lie(which, (body: Record<string, unknown>) => ({ ...body, [field]: flipCharacter(String(body[field]), at) }));
}

/** Repeats the first matching response for all later requests. */
export function replay(which: Which): Fault {
  const first = new Map<string, TestResponse>();
  return async (request, next) => {
    if (!picks(which, request)) return next(request);
    const kept = first.get(request.url) ?? (await next(request));
    first.set(request.url, kept);
    return kept;
  };
}

function picks(which: Which, request: TestRequest): boolean {
  return typeof which === 'string' ? request.url.includes(which) : which(request);
}

/**
 * Replaces one character of base64url text by another that decodes to other bits.
 *
 * @param at - position, from the end when negative
 */
export function flipCharacter(text: string, at: number): string {
  const position = at < 0 ? text.length + at : at;
  return text.slice(0, position) + (text[position] === 'A' ? 'B' : 'A') + text.slice(position + 1);
}
