import type { IncomingMessage } from 'node:http';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import type { ExecutionContext } from '@nestjs/common';
import { firstValueFrom, NEVER, of, Subject } from 'rxjs';
import { PUBLIC_API } from '@wardkeep/protocol/internal';
import { MAX_BODY_MS } from './body-stream.js';
import { HANDLER_TIMEOUT, HandlerInterceptor } from './handler.interceptor.js';
import { tagRequest } from './request-context.js';
import { ResponseSigner } from './response-signer.js';
import { Route } from './route.js';

const request = {} as IncomingMessage;
tagRequest(request, { id: 'request', listener: 'admin' });
const contextOf = (handler: object, headersSent = false): ExecutionContext =>
  ({
    getHandler: () => handler,
    switchToHttp: () => ({ getRequest: () => request, getResponse: () => ({ headersSent }) }),
  }) as never;
const context = contextOf({});
const interceptor = new HandlerInterceptor(new ResponseSigner({} as never));

afterEach(() => {
  jest.useRealTimers();
});

describe('when a handler takes too long', () => {
  it('throws REQUEST_TIMEOUT at the timeout, and not before', async () => {
    jest.useFakeTimers();
    let failure: unknown = null;
    interceptor.intercept(context, { handle: () => NEVER }).subscribe({ error: (error: unknown) => (failure = error) });
    await jest.advanceTimersByTimeAsync(HANDLER_TIMEOUT - 1);
    expect(failure).toBeNull();
    await jest.advanceTimersByTimeAsync(1);
    expect(failure).toMatchObject({ code: 'REQUEST_TIMEOUT', status: 503 });
  });

  it('allows more time for a handler that receives a payload', async () => {
    jest.useFakeTimers();
    const receiving = () => ({ receipt: '' });
    Route(PUBLIC_API.stage)({}, 'stage', { value: receiving });
    let failure: unknown = null;
    const answers = interceptor.intercept(contextOf(receiving), { handle: () => NEVER });
    answers.subscribe({ error: (error: unknown) => (failure = error) });
    await jest.advanceTimersByTimeAsync(MAX_BODY_MS + HANDLER_TIMEOUT - 1);
    expect(failure).toBeNull();
    await jest.advanceTimersByTimeAsync(1);
    expect(failure).toMatchObject({ code: 'REQUEST_TIMEOUT' });
  });

  it('does not time out once the response has started', async () => {
    jest.useFakeTimers();
    const done = new Subject();
    let outcome: unknown = null;
    interceptor.intercept(contextOf({}, true), { handle: () => done }).subscribe({
      next: (value) => (outcome = value),
      error: (error: unknown) => (outcome = error),
    });
    await jest.advanceTimersByTimeAsync(100 * HANDLER_TIMEOUT);
    expect(outcome).toBeNull();
    done.next('all sent');
    done.complete();
    await jest.advanceTimersByTimeAsync(0);
    expect(outcome).toBe('all sent');
  });

  it('passes on the result of a handler that finishes in time', async () => {
    await expect(firstValueFrom(interceptor.intercept(context, { handle: () => of('done') }))).resolves.toBe('done');
  });
});
