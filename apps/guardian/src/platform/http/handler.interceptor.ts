import { type CallHandler, type ExecutionContext, Injectable, type NestInterceptor } from '@nestjs/common';
import type { Request, Response } from 'express';
import { from, lastValueFrom, type Observable } from 'rxjs';
import { problem } from '../problem/index.js';
import { MAX_BODY_MS } from './body-stream.js';
import { runQueued } from './load-shedding.js';
import { contextOf } from './request-context.js';
import { ResponseSigner } from './response-signer.js';
import { findRoute } from './route.js';

/** Maximum time until a handler starts its response, in milliseconds. */
export const HANDLER_TIMEOUT = 60_000;

/**
 * Queues a handler, limits its time and signs its result. One interceptor does all three, because Nest builds a chain of
 * observables for each interceptor of each request.
 */
@Injectable()
export class HandlerInterceptor implements NestInterceptor {
  constructor(private readonly signer: ResponseSigner) {}

  intercept(execution: ExecutionContext, next: CallHandler): Observable<unknown> {
    const http = execution.switchToHttp();
    const [request, response] = [http.getRequest<Request>(), http.getResponse<Response>()];
    // Such a handler also waits for the payload, which has its own time limit.
    const receives = findRoute(execution.getHandler())?.payloadLimit !== undefined;
    const handled = runQueued(request, () => lastValueFrom(next.handle()));
    const result = respondWithin(receives ? HANDLER_TIMEOUT + MAX_BODY_MS : HANDLER_TIMEOUT, response, handled);
    return from(result.then((body) => this.signer.signResult(contextOf(request), response.statusCode, body)));
  }
}

/** A response that has started may take longer. It has its own idle timeout in `streamResponse`. */
function respondWithin(limitMs: number, response: Response, handled: Promise<unknown>): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      if (!response.headersSent) reject(problem('REQUEST_TIMEOUT', 'request took too long', { retryAfter: 10 }));
    }, limitMs);
    handled.finally(() => clearTimeout(timer)).then(resolve, reject);
  });
}
