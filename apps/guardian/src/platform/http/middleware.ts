import { performance } from 'node:perf_hooks';
import { withoutFragment } from '@wardkeep/protocol/internal';
import type { NextFunction, Request, RequestHandler, Response } from 'express';
import helmet from 'helmet';
import { isIP, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { isLoopback, type NodeConfig } from '../config/node-config.js';
import type { Log } from '../logging/logger.js';
import { problem } from '../problem/index.js';
import { subscriberOf } from './client-address.js';
import { contextOf } from './request-context.js';

/** Prefix of the routes between guardians, which do not allow CORS. */
export const PEER_PREFIX = '/peer/';

/** Prefix of the routes for owners and claimants. */
export const CLIENT_PREFIX = '/v1/';

/** Response headers that pages of other origins may read. */
export const EXPOSED_HEADERS = 'Retry-After, X-Request-Id';

/** Whether a browser calls a route that every origin may call. */
export const isCorsRequest = (request: Request): boolean =>
  request.headers.origin !== undefined &&
  contextOf(request).listener === 'public' &&
  !request.path.startsWith(PEER_PREFIX);

/** Allows any origin to call the public client routes. They use no cookies, so the origin carries no authority. */
export function cors(request: Request, response: Response, next: NextFunction): void {
  if (!isCorsRequest(request)) {
    next();
    return;
  }
  response.setHeader('Access-Control-Allow-Origin', '*');
  response.setHeader('Access-Control-Expose-Headers', EXPOSED_HEADERS);
  if (request.method !== 'OPTIONS') {
    next();
    return;
  }
  response.setHeader('Access-Control-Allow-Methods', 'GET, POST, PUT, DELETE');
  response.setHeader('Access-Control-Allow-Headers', 'Content-Type');
  response.setHeader('Access-Control-Max-Age', '7200');
  response.status(204).end();
}

/** Logs each response, never with headers, bodies, queries or fragments. Health checks and peer successes are `debug`. */
export function requestLog(parent: Log): RequestHandler {
  // The fields below are fixed and flat, so the costly search for secret names could find none.
  const log = parent.child({}, { redact: [] });
  return (request, response, next) => {
    const start = performance.now();
    const { id, listener, isInternet } = contextOf(request);
    response.setHeader('X-Request-Id', id);
    response.on('close', () => {
      const isGood = response.writableFinished && response.statusCode < 400;
      const isRoutine = request.path.startsWith('/health/') || (request.path.startsWith('/peer/') && isGood);
      log[isRoutine ? 'debug' : 'info'](
        {
          requestId: id,
          listener: isInternet === true ? 'internetAdmin' : listener,
          method: request.method,
          path: withoutFragment(request.path),
          status: response.writableFinished ? response.statusCode : 0,
          code: response.locals.code as unknown,
          ms: Math.round(performance.now() - start),
        },
        'request',
      );
    });
    next();
  };
}

/** API responses are JSON, so nothing may be loaded or framed. Web pages set their own policy. */
export const securityHeaders: RequestHandler = helmet({
  contentSecurityPolicy: { useDefaults: false, directives: { defaultSrc: ["'none'"], frameAncestors: ["'none'"] } },
  crossOriginResourcePolicy: { policy: 'cross-origin' },
  referrerPolicy: { policy: 'no-referrer' },
});

/**
 * Protects the admin listener against DNS rebinding. Another site can point its own name at this machine, and the
 * browser then treats it as same-origin, but still sends that name in `Host`.
 */
export const ownHost =
  ({ file }: NodeConfig): RequestHandler =>
  (request, _, next) => {
    const { listener, isInternet = false } = contextOf(request);
    const { host = '' } = request.headers;
    if (
      listener !== 'admin' ||
      (isInternet ? isHostOf(file.internetAdmin?.url, host) : isOwn(host, request.socket, file))
    ) {
      next();
      return;
    }
    const setting = isInternet ? 'internetAdmin.url' : 'adminUrl';
    next(problem('HOST_REFUSED', `host header does not match this admin listener: see ${setting} in node.json`));
  };

function isHostOf(url: string | undefined, host: string): boolean {
  if (url === undefined) return false;
  const { protocol, host: configured } = new URL(url);
  return urlOf(protocol, host)?.host === configured;
}

function isOwn(host: string, socket: Socket, file: NodeConfig['file']): boolean {
  // A proxy that points at the wrong port must not put passwords on the internet.
  if (isHostOf(file.internetAdmin?.url, host)) return false;
  if (isHostOf(file.adminUrl, host)) return true;
  const isTls = socket instanceof TLSSocket;
  const url = urlOf(isTls ? 'https:' : 'http:', host);
  if (url === null || Number(url.port || (isTls ? 443 : 80)) !== socket.localPort) return false;
  const name = url.hostname.replace(/^\[|\]$/g, '');
  if (isLoopback(name)) return true;
  // An IP literal cannot be the result of DNS rebinding.
  if (isIP(name) !== 0) return subscriberOf(name) === subscriberOf(socket.localAddress ?? '');
  return name === file.admin.host.toLowerCase() || name === new URL(file.publicUrl).hostname;
}

function urlOf(protocol: string, host: string): URL | null {
  const text = `${protocol}//${host}`;
  return /^[^/?#@\\]+$/.test(host) && URL.canParse(text) ? new URL(text) : null;
}
