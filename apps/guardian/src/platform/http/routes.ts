import type { INestApplication } from '@nestjs/common';
import { METHOD_METADATA, PATH_METADATA } from '@nestjs/common/constants.js';
import { DiscoveryService, MetadataScanner } from '@nestjs/core';
import type { AccessRule, RouteDeclaration } from '@wardkeep/protocol/internal';
import { StartError } from '../start-error.js';
import { AuthenticationService } from './authentication.service.js';
import { PEER_PREFIX } from './middleware.js';
import { findRoute } from './route.js';

function routesOf(controller: { readonly name: string; readonly prototype: unknown }): RouteDeclaration[] {
  const prototype = controller.prototype as Record<string, object>;
  return new MetadataScanner().getAllMethodNames(prototype).flatMap((name) => {
    const handler = prototype[name];
    if (handler === undefined || !Reflect.hasMetadata(METHOD_METADATA, handler)) return [];
    const route = findRoute(handler);
    if (route === undefined) throw new StartError('ROUTES_UNSAFE', `${controller.name}.${name} has no access rule`);
    if (Reflect.getMetadata(PATH_METADATA, controller) !== '/')
      throw new StartError('ROUTES_UNSAFE', `${controller.name} adds a prefix to the declared path ${route.path}`);
    return [route];
  });
}

/**
 * Lists every route of every controller, sorted by path and method. The application need not be initialised.
 *
 * @throws StartError ROUTES_UNSAFE if a handler has no declaration, or is not served at the declared path
 */
export function listRoutes(app: INestApplication): RouteDeclaration[] {
  const controllers = app.get(DiscoveryService).getControllers();
  const routes = controllers.flatMap(({ metatype }) => (typeof metatype === 'function' ? routesOf(metatype) : []));
  return routes.sort((a, b) => (a.path === b.path ? (a.method < b.method ? -1 : 1) : a.path < b.path ? -1 : 1));
}

/** The caller as the OpenAPI document names it. */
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
  for (const { method, path, access: rule } of listRoutes(app)) {
    const route = `${method} ${path}`;
    if (rule.listener !== 'public') continue;
    if (rule.by === 'header' && authentication.find(rule.who) === null) {
      throw new StartError('ROUTES_UNSAFE', `${route} has no authenticator for ${rule.who}`);
    }
    if ((rule.who === 'peer') !== path.startsWith(PEER_PREFIX)) {
      throw new StartError('ROUTES_UNSAFE', `${route}: peer routes, and only those, must begin with ${PEER_PREFIX}`);
    }
  }
}
