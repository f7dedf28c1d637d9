import { createParamDecorator, type ExecutionContext, SetMetadata } from '@nestjs/common';
import type { Request } from 'express';
import type { OperatorRole } from '@wardkeep/protocol/internal';
import { problem } from '../problem/index.js';
import type { Payload } from './body-reader.service.js';
import { callerOf } from './client-address.js';
import { contextOf, isFromInternet, type OperatorCaller } from './request-context.js';

/**
 * The intended caller of a public route. All except `anyone` authenticate, either with a signed statement in the body
 * that the handler verifies (`by: 'statement'`), or through an authenticator that runs first (`by: 'header'`).
 */
type PublicCaller = 'anyone' | 'owner' | 'claimant' | 'invited' | 'peer';

/** The listener that serves a route, and the callers that it allows. */
export type AccessRule =
  | { readonly listener: 'every'; readonly who: 'anyone' }
  | { readonly listener: 'public'; readonly who: PublicCaller; readonly by?: 'statement' | 'header' }
  | { readonly listener: 'admin'; readonly role: OperatorRole | 'anyone' }
  | { readonly listener: 'console' };

export const ACCESS = 'wardkeep:access';
export const RATE_BUCKET = 'wardkeep:rate-bucket';
export const STEP_UP = 'wardkeep:step-up';
export const TOKEN_KIND = 'wardkeep:token-kind';
export const BODY_LIMIT = 'wardkeep:body-limit';
export const PAYLOAD_LIMIT = 'wardkeep:payload-limit';

/**
 * Declares who may call a route. The node does not start if any route lacks it. The console can call every admin route,
 * as an admin named `console`.
 */
export const Access = (rule: AccessRule): MethodDecorator & ClassDecorator => SetMetadata(ACCESS, rule);

/** Replaces the bucket `default`, `admin` or `peer`. Limits are set in `rate-limit.service.ts` or `node.json`. */
export const RateLimit = (bucket: string): MethodDecorator & ClassDecorator => SetMetadata(RATE_BUCKET, bucket);

/** Raises the limit on the JSON body, as sent, above the default of 256 KiB. */
export const BodyLimit = (bytes: number): MethodDecorator => SetMetadata(BODY_LIMIT, bytes);

/**
 * Requires cookie logins to have re-authenticated in the last few minutes, so that an unattended browser cannot do
 * anything irreversible. Bearer tokens are exempt: a program that holds one is trusted like the password. Changes that
 * need the admin role require it by default (`step-up.ts`).
 */
export const StepUp = (): MethodDecorator => SetMetadata(STEP_UP, true);

/** Call it before accepting a password or a bearer login. @throws ProblemError `PASSKEY_REQUIRED`. */
export function refuseOnInternet(request: Request): void {
  if (isFromInternet(request)) throw problem('PASSKEY_REQUIRED', 'this address accepts only passkeys, from a browser');
}

/** Bearer tokens that are not logins: the setup code, and the token of a share file upload. */
export type TokenKind = 'setupCode' | 'upload';

/** Requires a bearer token on a route that needs no login. It is checked before the body is read. */
export const RequireToken = (kind: TokenKind): MethodDecorator => SetMetadata(TOKEN_KIND, kind);

/** Returns a request's bearer token, or undefined if it has no well-formed one. */
export const findBearerToken = ({ headers }: Request): string | undefined =>
  /^Bearer ([A-Za-z0-9_-]{1,128})$/.exec(headers.authorization ?? '')?.[1];

/** Parameter decorator: the bearer token of a route with {@link RequireToken}. */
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

/** Parameter decorator: the client address that rate limits apply to (see `subscriberOf`). */
export const Subscriber = createParamDecorator((_: unknown, context: ExecutionContext): string =>
  callerOf(context.switchToHttp().getRequest<Request>()),
);

const PayloadParameter = createParamDecorator((_: unknown, context: ExecutionContext): Payload => {
  const { payload } = contextOf(context.switchToHttp().getRequest<Request>());
  if (payload === undefined) throw new Error('route takes no payload');
  return payload;
});

/**
 * Parameter decorator: up to `bytes` raw bytes that follow the JSON in a `FRAME_TYPE` body. They are not received until
 * the handler reads them. Combine it with `ZodBody`.
 */
export const RawPayload =
  (bytes: number): ParameterDecorator =>
  (target, method, index) => {
    if (method === undefined) throw new Error('payloads belong to methods');
    const handler = (target as Record<string | symbol, object>)[method];
    Reflect.defineMetadata(PAYLOAD_LIMIT, bytes, handler as object);
    PayloadParameter()(target, method, index);
  };
