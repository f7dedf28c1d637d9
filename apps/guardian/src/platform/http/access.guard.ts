import { type CanActivate, type ExecutionContext, Injectable } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import type { Request, Response } from 'express';
import { ACTIVE_HEADER, OPERATOR_ROLES } from '@wardkeep/protocol/internal';
import { Clock } from '../clock/clock.js';
import { problem } from '../problem/index.js';
import {
  ACCESS,
  type AccessRule,
  BODY_LIMIT,
  findBearerToken,
  PAYLOAD_LIMIT,
  RATE_BUCKET,
  refuseOnInternet,
  STEP_UP,
  TOKEN_KIND,
  type TokenKind,
} from './access.js';
import { type Admitted, AuthenticationService } from './authentication.service.js';
import { BodyReaderService, DEFAULT_BODY_LIMIT } from './body-reader.service.js';
import { callerOf, peerOf } from './client-address.js';
import { ConnectionLimits } from './connection-limits.js';
import { LoginCookieService } from './login-cookie.service.js';
import { isCorsRequest } from './middleware.js';
import { contextOf, type OperatorCaller, type RequestContext } from './request-context.js';
import { RequestRateService } from './request-rate.service.js';
import { takeSignatureRequest } from './response-signer.js';
import { isAdminChange, isReading } from './step-up.js';
import { BODY_SCHEMA } from './zod-parameters.js';

/**
 * Guards every route. It checks listener, rate limit, caller and body in that order, so that cheap checks precede
 * signature checks and large reads, and no peer body is parsed before it is authenticated. A route without an access
 * rule is denied.
 */
@Injectable()
export class AccessGuard implements CanActivate {
  constructor(
    private readonly reflector: Reflector,
    private readonly rates: RequestRateService,
    private readonly bodies: BodyReaderService,
    private readonly connections: ConnectionLimits,
    private readonly authentication: AuthenticationService,
    private readonly cookie: LoginCookieService,
    private readonly clock: Clock,
  ) {}

  async canActivate(execution: ExecutionContext): Promise<boolean> {
    const http = execution.switchToHttp();
    const request = http.getRequest<Request>();
    const context = contextOf(request);
    const targets = [execution.getHandler(), execution.getClass()];
    const rule = this.reflector.getAllAndOverride<AccessRule | undefined>(ACCESS, targets);
    if (rule === undefined) throw new Error('route has no access rule');
    if (!matchesListener(rule, context)) throw problem('NOT_FOUND', 'no such route');
    if (rule.listener !== 'every') http.getResponse<Response>().setHeader('Cache-Control', 'no-store');
    if (context.listener !== 'console') {
      const bucket = this.reflector.getAllAndOverride<string | undefined>(RATE_BUCKET, targets) ?? defaultBucket(rule);
      this.rates.take(bucket, request);
    }
    const { path } = request.route as { readonly path: string };
    if (rule.listener === 'admin' || rule.listener === 'console') {
      await this.#admitOperator(rule, request, context);
      const isMarked = this.reflector.get<true | undefined>(STEP_UP, execution.getHandler()) === true;
      if (isMarked || isAdminChange(rule, request.method, path)) this.#requireStepUp(context);
    }
    const tokenKind = this.reflector.get<TokenKind | undefined>(TOKEN_KIND, execution.getHandler());
    if (tokenKind !== undefined) await this.authentication.requireToken(tokenKind, findBearerToken(request) ?? '');
    const admitted =
      rule.listener === 'public' && rule.by === 'header'
        ? await this.#admitCaller(rule.who, request, context)
        : undefined;
    if (Reflect.hasMetadata(BODY_SCHEMA, execution.getHandler())) await this.#readBody(execution, admitted?.bodyDigest);
    if (admitted?.signing !== undefined) context.signing = admitted.signing;
    else if (rule.listener === 'public') takeSignatureRequest(request, path);
    return true;
  }

  async #readBody(execution: ExecutionContext, digest: string | undefined): Promise<void> {
    const handler = execution.getHandler();
    const request = execution.switchToHttp().getRequest<Request>();
    const response = execution.switchToHttp().getResponse<Response>();
    const context = contextOf(request);
    const limit = this.reflector.get<number | undefined>(BODY_LIMIT, handler) ?? DEFAULT_BODY_LIMIT;
    const payloadLimit = this.reflector.get<number | undefined>(PAYLOAD_LIMIT, handler);
    const pool = context.caller === undefined ? 'anonymous' : 'known';
    const rules = { limit, pool, address: callerOf(request), digest, isCors: isCorsRequest(request) } as const;
    if (payloadLimit === undefined) {
      request.body = await this.bodies.read(request, response, rules);
    } else {
      const { value, payload } = await this.bodies.readFrame(request, response, rules, payloadLimit);
      context.payload = payload;
      request.body = value;
    }
  }

  async #admitOperator(rule: AccessRule, request: Request, context: RequestContext): Promise<void> {
    const caller = await this.#findOperator(rule, request, context);
    context.caller = caller;
    if (rule.listener !== 'admin' || rule.role === 'anyone') return;
    if (caller === undefined) throw problem('UNAUTHENTICATED', 'log in first');
    if (OPERATOR_ROLES.indexOf(caller.role) < OPERATOR_ROLES.indexOf(rule.role)) {
      throw problem('FORBIDDEN', `role must be at least ${rule.role}, is ${caller.role}`);
    }
  }

  async #findOperator(
    rule: AccessRule,
    request: Request,
    context: RequestContext,
  ): Promise<OperatorCaller | undefined> {
    if (context.listener === 'console') return { kind: 'operator', name: 'console', role: 'admin', via: 'console' };
    if (rule.listener !== 'admin' || rule.role === 'anyone') return undefined;
    const token = findBearerToken(request);
    if (token !== undefined) {
      refuseOnInternet(request);
      return this.authentication.operators(token, 'bearer', true);
    }
    const cookieToken = this.cookie.find(request);
    if (cookieToken === null) throw problem('UNAUTHENTICATED', 'log in first');
    const isChange = !isReading(request.method);
    if (isChange) this.cookie.assertSameOrigin(request);
    const isActive = isChange || request.headers[ACTIVE_HEADER] === '1';
    return this.authentication.operators(cookieToken, this.cookie.carrierOf(request), isActive);
  }

  #requireStepUp({ caller }: RequestContext): void {
    const { steppedUpUntil } = caller as OperatorCaller;
    if (steppedUpUntil !== undefined && steppedUpUntil <= this.clock.now()) {
      throw problem('STEP_UP_REQUIRED', 'confirm your password or passkey, then try again');
    }
  }

  async #admitCaller(who: string, request: Request, context: RequestContext): Promise<Admitted> {
    const authenticator = this.authentication.find(who);
    if (authenticator === null) throw new Error(`no authenticator for ${who}`);
    const { method, originalUrl, headers } = request;
    const admitted = await authenticator({ method, url: originalUrl, headers });
    context.caller = admitted.caller;
    this.connections.rememberPeer(peerOf(request));
    return admitted;
  }
}

function matchesListener(rule: AccessRule, { listener }: RequestContext): boolean {
  if (rule.listener === 'every' || rule.listener === listener) return true;
  return rule.listener === 'admin' && listener === 'console';
}

function defaultBucket(rule: AccessRule): string {
  if (rule.listener === 'admin' || rule.listener === 'console') return 'admin';
  return rule.who === 'peer' ? 'peer' : 'default';
}
