import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import type { Request } from 'express';
import { problem } from '../problem/index.js';
import type { Payload } from './body-reader.service.js';
import { callerOf } from './client-address.js';
import { contextOf, isFromInternet, type OperatorCaller, type Sender } from './request-context.js';

/** Call it before accepting a password or a bearer login. @throws ProblemError `PASSKEY_REQUIRED`. */
export function refuseOnInternet(request: Request): void {
  if (isFromInternet(request)) throw problem('PASSKEY_REQUIRED', 'this address accepts only passkeys, from a browser');
}

/** Returns a request's bearer token, or undefined if it has no well-formed one. */
export const findBearerToken = ({ headers }: Request): string | undefined =>
  /^Bearer ([A-Za-z0-9_-]{1,128})$/.exec(headers.authorization ?? '')?.[1];

/** Parameter decorator: the bearer token of a route that declares a `token`. */
export const Token = createParamDecorator(
  (_: unknown, context: ExecutionContext): string =>
    findBearerToken(context.switchToHttp().getRequest<Request>()) ?? '',
);

/** Parameter decorator: the operator who calls an admin route. */
export const Operator = createParamDecorator((_: unknown, context: ExecutionContext): OperatorCaller => {
  const { caller } = contextOf(context.switchToHttp().getRequest<Request>());
  return caller as OperatorCaller;
});

/** Parameter decorator: the authenticated caller of a `by: 'header'` route. */
export const Caller = createParamDecorator(
  (_: unknown, context: ExecutionContext): unknown => contextOf(context.switchToHttp().getRequest<Request>()).caller,
);

/** Those whom a client's request can be charged to. */
export type RequestOrigin = {
  /** From `callerOf`. */
  readonly address: string;
  readonly sender?: Sender | undefined;
};

/** Parameter decorator: the {@link RequestOrigin} of a client's request. */
export const Origin = createParamDecorator((_: unknown, context: ExecutionContext): RequestOrigin => {
  const request = context.switchToHttp().getRequest<Request>();
  return { address: callerOf(request), sender: contextOf(request).sender };
});

/**
 * Parameter decorator: the raw bytes that follow the JSON, on a route that declares a `payloadLimit`. They are not
 * received until the handler reads them.
 */
export const RawPayload = createParamDecorator((_: unknown, context: ExecutionContext): Payload => {
  const { payload } = contextOf(context.switchToHttp().getRequest<Request>());
  if (payload === undefined) throw new Error('route takes no payload');
  return payload;
});
