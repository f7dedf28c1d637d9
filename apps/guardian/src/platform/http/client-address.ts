// Determines the address that limits apply to. Addresses from a proxy are untrusted text, so they are parsed, never
// compared directly.
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { memoize } from '@wardkeep/crypto/internal';
import type { Request } from 'express';
import { isLoopback } from '../config/node-config.js';
import { findAddress, isIPv6 } from './ip-address.js';

const PORT_AFTER_V4 = /^(\d{1,3}(?:\.\d{1,3}){3}):\d{1,5}$/;
const BRACKETED = /^\[([^\]]*)\](?::\d{1,5})?$/;

/**
 * Normalizes an address to its subscriber: an IPv4 address itself, or the /64 of an IPv6 address, since one subscriber
 * can use any address in it. Ports and zones are dropped, and IPv4-mapped addresses become IPv4. Returns null if the
 * text is not an address.
 */
export function subscriberOf(text: string): string | null {
  const address = findAddress(PORT_AFTER_V4.exec(text)?.[1] ?? BRACKETED.exec(text)?.[1] ?? text);
  if (address === null) return null;
  if (!isIPv6(address)) return address.toString();
  if (address.range() === 'loopback') return '127.0.0.1';
  return `${address.toNormalizedString().split(':', 4).join(':')}::/64`;
}

/**
 * Returns a subscriber's network: the /24 for IPv4, or the /48 for IPv6, which is usually the largest allocation to one
 * customer. A value that is not an address is its own network.
 */
export function networkOf(subscriber: string): string {
  if (isIP(subscriber) === 4) return subscriber.replace(/\d+$/, '0');
  return subscriber.replace(/:[\da-f]+::\/64$/, '::/48');
}

/**
 * Returns the subscriber that sent a request, as reported by the proxy if there is one. A forwarded address that is
 * unparsable or loopback is attributed to the proxy, and never counts as loopback.
 */
export function callerOf(request: Request): string {
  return callerAt(peerOf(request), request.ips[0]);
}

/** As {@link callerOf}, for a request from a trusted proxy that Express has not seen yet. */
export function forwardedCallerOf(request: IncomingMessage): string {
  return callerAt(peerOf(request), request.headers['x-forwarded-for']?.toString().split(',').at(-1));
}

function callerAt(peer: string, forwarded: string | undefined): string {
  if (forwarded === undefined) return peer;
  const subscriber = subscriberOf(forwarded.trim());
  return subscriber === null || isLoopback(subscriber) ? `behind ${peer}` : subscriber;
}

/** Several checks of each request ask for its connection's subscriber, and parsing an address is slow. */
const readPeer = memoize((address) => ({ subscriber: subscriberOf(address) ?? 'nobody' }), 256);

/** @returns The subscriber at the other end of a request's connection. */
export function peerOf({ socket }: Pick<IncomingMessage, 'socket'>): string {
  return readPeer(socket.remoteAddress ?? '').subscriber;
}
