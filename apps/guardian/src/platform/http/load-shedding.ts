// Applies the `RequestQueue` to HTTP: which requests wait in it, with what priority, and how the rest are rejected.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { performance } from 'node:perf_hooks';
import { PUBLIC_API } from '@wardkeep/protocol/internal';
import type { Request } from 'express';
import * as z from 'zod';
import type { Log } from '../logging/logger.js';
import type { Payload } from './body-reader.service.js';
import { callerOf } from './client-address.js';
import { CLIENT_PREFIX, EXPOSED_HEADERS } from './middleware.js';
import { encodeProblem } from './problem.filter.js';
import { contextOf } from './request-context.js';
import { overloaded, type RequestQueue, type Slot } from './request-queue.js';

/** Largest request that can count as a veto; about three times a real one. */
const MAX_VETO_BYTES = 2048;
/** Largest body that is discarded unread. A larger one is rejected by the application, which limits the draining. */
const MAX_DISCARDED_BYTES = 64 * 1024;
const WARN_EVERY_MS = 60_000;

const { carry, commit, evaluate, release } = PUBLIC_API;
const LATER_STEPS: ReadonlySet<string> = new Set([carry.path, commit.path, evaluate.path, release.path]);
const OVERLOADED = overloaded();

/** Statements are canonical JSON, so the type is always spelled this way. The handler checks everything else. */
const VETO_REQUEST = z.strictObject({
  statements: z.tuple([z.string().max(MAX_VETO_BYTES).includes('"type":"veto"')]),
});

/** Null for requests that do not wait: those of peers, operators and the ceremony, and cheap reads. */
function priorityOf(method: string | undefined, path: string): 'first' | 'later' | null {
  if (method !== 'POST' || !path.startsWith(CLIENT_PREFIX)) return null;
  return LATER_STEPS.has(path) ? 'later' : 'first';
}

/**
 * Rejects a request if the queue is full, before the application sees it. Express and Nest would spend a large part of
 * a request's cost on rejecting it, and the node's throughput would fall as the load rises.
 *
 * @returns Whether it has responded.
 */
export function shedEarly(queue: RequestQueue, request: IncomingMessage, response: ServerResponse): boolean {
  const { method, url = '', headers } = request;
  const [path = ''] = url.split('?', 1);
  const priority = priorityOf(method, path);
  const length = Number(headers['content-length'] ?? Infinity);
  const mayBeVeto = path === carry.path && length <= MAX_VETO_BYTES;
  if (priority === null || mayBeVeto || length > MAX_DISCARDED_BYTES || !queue.sheds(priority)) return false;
  const { id } = contextOf(request);
  const content = encodeProblem(OVERLOADED, id);
  response.writeHead(OVERLOADED.status, {
    'Content-Type': 'application/problem+json; charset=utf-8',
    'Content-Length': Buffer.byteLength(content),
    'Retry-After': String(OVERLOADED.extras.retryAfter),
    'Cache-Control': 'no-store',
    'X-Content-Type-Options': 'nosniff',
    'X-Request-Id': id,
    'Access-Control-Allow-Origin': '*',
    'Access-Control-Expose-Headers': EXPOSED_HEADERS,
  });
  response.end(content);
  return true;
}

/** Returns a listener for shed requests that logs at most one warning a minute. */
export function warnOfShedding(log: Log): () => void {
  let warnedAt = Number.NEGATIVE_INFINITY;
  let shed = 0;
  return () => {
    shed += 1;
    if (performance.now() - warnedAt < WARN_EVERY_MS) return;
    warnedAt = performance.now();
    log.warn({ shedSinceStart: shed }, 'node is overloaded and rejects some requests');
  };
}

/** Runs a handler through the queue. The access guard has read the JSON by then, so a slow sender holds no slot. */
export function runQueued(request: Request, handle: () => Promise<unknown>): Promise<unknown> {
  const context = contextOf(request);
  if (context.queue === undefined) return handle();
  // The route's own path, because Express also matches other spellings of it.
  const { path } = request.route as { readonly path: string };
  const priority = priorityOf(request.method, path);
  if (priority === null) return handle();
  const isVeto = path === carry.path && VETO_REQUEST.safeParse(request.body).success;
  return context.queue.run(isVeto ? 'veto' : priority, clientOf(request), (slot) => {
    if (context.payload !== undefined && !request.complete) context.payload = receiveOutside(slot, context.payload);
    return handle();
  });
}

/** An invited owner has places of her own at each address, which neither forged vetoes there nor a thief elsewhere can take. */
function clientOf(request: Request): string {
  const { sender } = contextOf(request);
  const address = callerOf(request);
  return sender?.kind === 'owner' && sender.isSelfMade !== true ? `${sender.id} at ${address}` : address;
}

function receiveOutside(slot: Slot, payload: Payload): Payload {
  let received: Promise<Uint8Array> | undefined;
  return { read: () => (received ??= slot.suspend(() => payload.read())) };
}
