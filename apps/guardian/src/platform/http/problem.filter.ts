import { type ArgumentsHost, Catch, type ExceptionFilter, HttpException, Inject } from '@nestjs/common';
import type { Request, Response } from 'express';
import { LOG, type Log } from '../logging/logger.js';
import { problem, ProblemError } from '../problem/index.js';
import { codeOf } from '../system-fault.js';
import { contextOf } from './request-context.js';
import { ResponseSigner } from './response-signer.js';

/** Maximum time spent draining a rejected body. */
export const LINGER_MS = 2000;
/** Maximum bytes drained; more than any route accepts. */
const LINGER_BYTES = 64 * 1024 * 1024;

/** Maximum characters of `detail`, which may echo the caller's input. */
const MAX_DETAIL = 500;

/** Maps errors from Nest and Express to the node's codes. */
function toProblem(error: unknown): ProblemError {
  if (error instanceof ProblemError) return error;
  if (codeOf(error) === 'DATABASE_UNAVAILABLE')
    return problem('DATABASE_UNAVAILABLE', 'the database of the guardian is unavailable', { retryAfter: 5 });
  const status = error instanceof HttpException ? error.getStatus() : 500;
  if (status === 404) return problem('NOT_FOUND', 'no such route');
  if (status >= 400 && status < 500) return problem('REQUEST_INVALID', 'request is malformed');
  return problem('INTERNAL');
}

/** Encodes an error as an RFC 9457 problem document. */
export const encodeProblem = (error: ProblemError, requestId: string): string =>
  JSON.stringify(documentOf(error, requestId));

function documentOf({ code, status, detail, extras }: ProblemError, requestId: string) {
  return {
    ...extras,
    type: `urn:wardkeep:problem:${code.toLowerCase().replaceAll('_', '-')}`,
    title: code.toLowerCase().replaceAll('_', ' '),
    status,
    ...(detail === undefined ? {} : { detail: detail.slice(0, MAX_DETAIL) }),
    code,
    requestId,
  };
}

/**
 * Turns every error into an RFC 9457 problem document with a code. Anything other than a {@link ProblemError} is logged
 * in full, and the client gets only the request id.
 */
@Catch()
export class ProblemFilter implements ExceptionFilter {
  constructor(
    @Inject(LOG) private readonly log: Log,
    private readonly signer: ResponseSigner,
  ) {}

  catch(error: unknown, host: ArgumentsHost): void {
    const request = host.switchToHttp().getRequest<Request>();
    const response = host.switchToHttp().getResponse<Response>();
    const { id } = contextOf(request);
    const found = toProblem(error);
    const { code, status, extras } = found;
    if (status === 500) this.log.error({ requestId: id, err: error }, 'request failed');
    if (response.headersSent) {
      response.destroy();
      return;
    }
    if (typeof extras.retryAfter === 'number') response.setHeader('Retry-After', String(extras.retryAfter));
    if (code === 'UNAUTHENTICATED') response.setHeader('WWW-Authenticate', 'Bearer');
    response.locals.code = code;
    response.status(status).type('application/problem+json');
    const content = JSON.stringify(this.signer.signProblem(contextOf(request), documentOf(found, id)));
    if (!request.complete) {
      respondAndLinger(request, response, content);
      return;
    }
    // Unread data would block the next request on this connection.
    request.resume();
    response.send(content);
  }
}

/**
 * Responds to a request whose body is unread, and drains the body briefly before closing. Closing at once would reset
 * the connection while the client is still sending, and it would never see the response (RFC 9112 §9.6). The response's
 * status and content type must be set.
 */
function respondAndLinger(request: Request, response: Response, content: string): void {
  response.setHeader('Connection', 'close');
  response.setHeader('Content-Length', Buffer.byteLength(content));
  response.write(content);
  const end = (): void => {
    clearTimeout(timer);
    response.end();
  };
  const timer = setTimeout(end, LINGER_MS);
  if (request.destroyed) {
    end();
    return;
  }
  let discarded = 0;
  request.on('data', (chunk: Buffer) => {
    discarded += chunk.length;
    if (discarded > LINGER_BYTES) end();
  });
  request.once('end', end).once('close', end);
  request.resume();
}
