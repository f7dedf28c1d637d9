import { type CanActivate, type ExecutionContext, Injectable } from '@nestjs/common';
import type { Request, Response } from 'express';
import { ACTIVE_HEADER } from '@wardkeep/operator';
import { type AccessRule, needsStepUp, OPERATOR_ROLES, type RouteDeclaration } from '@wardkeep/protocol/internal';
import { Clock } from '../clock/clock.js';
import { problem } from '../problem/index.js';
import { findBearerToken, refuseOnInternet } from './access.js';
import { type Admitted, AuthenticationService } from './authentication.service.js';
import { BodyReaderService, DEFAULT_BODY_LIMIT } from './body-reader.service.js';
import { callerOf, peerOf } from './client-address.js';
import { ConnectionLimits } from './connection-limits.js';
import { LoginCookieService } from './login-cookie.service.js';
import { CLIENT_PREFIX, isCorsRequest } from './middleware.js';
import { contextOf, type OperatorCaller, type RequestContext } from './request-context.js';
import { RequestRateService } from './request-rate.service.js';
import { takeSignatureRequest } from './response-signer.js';
import { findRoute } from './route.js';

/**
 * Guards every route. It checks listener, rate limit, caller and body in that order, so that cheap checks precede
 * signature checks and large reads, and no peer body is parsed before it is authenticated. A route without an access
 * rule is denied.
 */
@Injectable()
export class AccessGuard implements CanActivate {
  constructor(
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
    const route = findRoute(execution.getHandler());
    if (route === undefined) throw new Error('route has no access rule');
    const rule = route.access;
    if (!matchesListener(rule, context)) throw problem('NOT_FOUND', 'no such route');
    if (rule.listener !== 'every') http.getResponse<Response>().setHeader('Cache-Control', 'no-store');
    await this.#charge(route, request);
    if (rule.listener === 'admin' || rule.listener === 'console') {
      await this.#admitOperator(rule, request, context);
      if (needsStepUp(route)) this.#requireStepUp(context);
    }
    if (route.token !== undefined) await this.authentication.requireToken(route.token, findBearerToken(request) ?? '');
    const admitted =
      rule.listener === 'public' && rule.by === 'header'
        ? await this.#admitCaller(rule.who, request, context)
        : undefined;
    if (route.body !== undefined) await this.#readBody(execution, route, admitted?.bodyDigest);
    if (admitted?.signing !== undefined) context.signing = admitted.signing;
    else if (rule.listener === 'public') takeSignatureRequest(request, route.path);
    return true;
  }

  async #charge(route: RouteDeclaration, request: Request): Promise<void> {
    const bucket = route.rateBucket ?? defaultBucket(route.access);
    if (contextOf(request).listener === 'console' || bucket === 'none') return;
    if (route.path.startsWith(CLIENT_PREFIX)) await this.rates.takeFromClient(bucket, request, route);
    else this.rates.take(bucket, request);
  }

  async #readBody(execution: ExecutionContext, route: RouteDeclaration, digest: string | undefined): Promise<void> {
    const request = execution.switchToHttp().getRequest<Request>();
    const response = execution.switchToHttp().getResponse<Response>();
    const context = contextOf(request);
    const { bodyLimit: limit = DEFAULT_BODY_LIMIT, payloadLimit } = route;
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
    const isChange = request.method !== 'GET' && request.method !== 'HEAD';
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
