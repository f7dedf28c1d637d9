import { isLoopback } from './node-config.js';

/** The port that the proxy examples in deploy/ forward to. */
export const PROXIED_PORT = 8420;
export const ADMIN_PORT = 8421;
export const INTERNET_ADMIN_PORT = 8422;

/** @returns The port in the public URL, or a fixed one behind a proxy; 0 (any free port) without a valid URL. */
export function defaultPublicPort(url: string, isBehindProxy: boolean): number {
  if (isBehindProxy) return PROXIED_PORT;
  if (!URL.canParse(url)) return 0;
  const { port, protocol } = new URL(url);
  return port === '' ? (protocol === 'https:' ? 443 : 80) : Number(port);
}

/** Fixed, so that tunnels and bookmarks keep working. Loopback nodes get any free port: one machine may run many. */
export function defaultAdminPort(url: string): number {
  return URL.canParse(url) && isLoopback(new URL(url).hostname) ? 0 : ADMIN_PORT;
}
