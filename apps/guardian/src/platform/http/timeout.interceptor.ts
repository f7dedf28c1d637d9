import { type CallHandler, type ExecutionContext, Injectable, type NestInterceptor } from '@nestjs/common';
import type { Response } from 'express';
import { mergeMap, NEVER, type Observable, race, throwError, timer } from 'rxjs';
import { problem } from '../problem/index.js';
import { MAX_BODY_MS } from './body-stream.js';
import { findRoute } from './route.js';

/** Maximum time until a handler starts its response, in milliseconds. */
export const HANDLER_TIMEOUT = 60_000;

/** Fails a handler that takes too long. Streamed responses have their own idle timeout in `streamResponse`. */
@Injectable()
export class TimeoutInterceptor implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    // Such a handler also waits for the payload, which has its own time limit.
    const receives = findRoute(context.getHandler())?.payloadLimit !== undefined;
    const response = context.switchToHttp().getResponse<Response>();
    const tooLate = timer(receives ? HANDLER_TIMEOUT + MAX_BODY_MS : HANDLER_TIMEOUT).pipe(
      mergeMap(() =>
        response.headersSent
          ? NEVER
          : throwError(() => problem('REQUEST_TIMEOUT', 'request took too long', { retryAfter: 10 })),
      ),
    );
    return race(next.handle(), tooLate);
  }
}
