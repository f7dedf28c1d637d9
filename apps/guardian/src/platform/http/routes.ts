import { type INestApplication, RequestMethod } from '@nestjs/common';
import { HTTP_CODE_METADATA } from '@nestjs/common/constants.js';
import { DiscoveryService, MetadataScanner, Reflector } from '@nestjs/core';
import type { z } from 'zod';
import { StartError } from '../start-error.js';
import { ACCESS, type AccessRule, PAYLOAD_LIMIT, TOKEN_KIND, type TokenKind } from './access.js';
import { AuthenticationService } from './authentication.service.js';
import { PEER_PREFIX } from './middleware.js';
import { BODY_SCHEMA, QUERY_SCHEMA } from './zod-parameters.js';

/** A route, as read from its controller's decorators. */
export type Route = {
  readonly method: string;
  readonly path: string;
  /** Undefined if the route lacks `@Access`, which stops the node from starting. */
  readonly rule: AccessRule | undefined;
  /** The bearer token that it requires instead of a login. */
  readonly token: TokenKind | undefined;
  /** Schema of the JSON body. */
  readonly body: z.ZodType | undefined;
  /** True if raw bytes follow the JSON. */
  readonly hasPayload: boolean;
  readonly query: z.ZodType | undefined;
  readonly handler: string;
  /** HTTP status of a success. */
  readonly status: number;
};

const joinPath = (...parts: readonly string[]): string =>
  `/${parts
    .flatMap((part) => part.split('/'))
    .filter(Boolean)
    .join('/')}`;

const pathsOf = (target: object): string[] => {
  const path = Reflect.getMetadata('path', target) as string | string[] | undefined;
  return path === undefined ? [''] : [path].flat();
};

/** Lists every route of every controller, sorted by path and method. The application need not be initialised. */
export function listRoutes(app: INestApplication): Route[] {
  const reflector = app.get(Reflector);
  const scanner = new MetadataScanner();
  const routes = app
    .get(DiscoveryService)
    .getControllers()
    .flatMap(({ metatype }) => {
      if (typeof metatype !== 'function') return [];
      const prototype = metatype.prototype as Record<string, () => unknown>;
      return scanner.getAllMethodNames(prototype).flatMap((name): Route[] => {
        const handler = prototype[name];
        const method = handler && (Reflect.getMetadata('method', handler) as RequestMethod | undefined);
        if (handler === undefined || method === undefined) return [];
        const rule = reflector.getAllAndOverride<AccessRule | undefined>(ACCESS, [handler, metatype]);
        return pathsOf(metatype).flatMap((prefix) =>
          pathsOf(handler).map((path) => ({
            method: RequestMethod[method],
            path: joinPath(prefix, path),
            rule,
            token: Reflect.getMetadata(TOKEN_KIND, handler) as TokenKind | undefined,
            body: Reflect.getMetadata(BODY_SCHEMA, handler) as z.ZodType | undefined,
            hasPayload: Reflect.hasMetadata(PAYLOAD_LIMIT, handler),
            query: Reflect.getMetadata(QUERY_SCHEMA, handler) as z.ZodType | undefined,
            status:
              (Reflect.getMetadata(HTTP_CODE_METADATA, handler) as number | undefined) ??
              (method === RequestMethod.POST ? 201 : 200),
            handler: `${metatype.name}.${name}`,
          })),
        );
      });
    });
  return routes.sort((a, b) => (a.path === b.path ? (a.method < b.method ? -1 : 1) : a.path < b.path ? -1 : 1));
}

/** The caller as the route table and the OpenAPI document name it. */
export function describeCaller(rule: AccessRule): string {
  if (rule.listener === 'console') return 'console';
  if (rule.listener === 'admin') return rule.role;
  if (rule.who === 'anyone') return 'anyone';
  return `${rule.who} (${rule.by ?? 'statement'})`;
}

/**
 * Requires an access rule on every route, an authenticator for every header rule, and the peer prefix on exactly the
 * peer routes.
 *
 * @throws StartError ROUTES_UNSAFE
 */
export function assertRoutesGuarded(app: INestApplication): void {
  const authentication = app.get(AuthenticationService);
  for (const { method, path, rule, handler } of listRoutes(app)) {
    const route = `${method} ${path} (${handler})`;
    if (rule === undefined) throw new StartError('ROUTES_UNSAFE', `${route} has no access rule`);
    if (rule.listener !== 'public') continue;
    if (rule.by === 'header' && authentication.find(rule.who) === null) {
      throw new StartError('ROUTES_UNSAFE', `${route} has no authenticator for ${rule.who}`);
    }
    if ((rule.who === 'peer') !== path.startsWith(PEER_PREFIX)) {
      throw new StartError('ROUTES_UNSAFE', `${route}: peer routes, and only those, must begin with ${PEER_PREFIX}`);
    }
  }
}
