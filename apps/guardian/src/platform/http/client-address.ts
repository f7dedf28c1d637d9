// Determines the address that limits apply to. Addresses from a proxy are untrusted text, so they are parsed, never
// compared directly.
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import type { Request } from 'express';
import { isLoopback } from '../config/node-config.js';

const PORT_AFTER_V4 = /^(\d{1,3}(?:\.\d{1,3}){3}):\d{1,5}$/;
const BRACKETED = /^\[([^\]]*)\](?::\d{1,5})?$/;
const GROUPS = 8;

/**
 * Normalizes an address to its subscriber: an IPv4 address itself, or the /64 of an IPv6 address, since one subscriber
 * can use any address in it. Ports and zones are dropped, and IPv4-mapped addresses become IPv4. Returns null if the
 * text is not an address.
 */
export function subscriberOf(text: string): string | null {
  const [address = ''] = (PORT_AFTER_V4.exec(text)?.[1] ?? BRACKETED.exec(text)?.[1] ?? text).split('%');
  const family = isIP(address);
  if (family === 0) return null;
  if (family === 4) return address;
  const groups = groupsOf(address);
  const [, , , , , fifth, high = 0, low = 0] = groups;
  const isEmbedded = groups.slice(0, 5).every((group) => group === 0);
  if (isEmbedded && fifth === 0xffff) return [high >> 8, high & 255, low >> 8, low & 255].join('.');
  if (isEmbedded && fifth === 0 && high === 0 && low === 1) return '127.0.0.1';
  return `${groups
    .slice(0, 4)
    .map((group) => group.toString(16))
    .join(':')}::/64`;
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
  const peer = peerOf(request);
  const [forwarded] = request.ips;
  if (forwarded === undefined) return peer;
  const subscriber = subscriberOf(forwarded.trim());
  return subscriber === null || isLoopback(subscriber) ? `behind ${peer}` : subscriber;
}

/** @returns The subscriber at the other end of a request's connection. */
export function peerOf({ socket }: Pick<IncomingMessage, 'socket'>): string {
  return subscriberOf(socket.remoteAddress ?? '') ?? 'nobody';
}

/** Expands a valid IPv6 address into its eight groups. */
function groupsOf(address: string): number[] {
  const v4 = /(?:\d{1,3}\.){3}\d{1,3}$/.exec(address)?.[0];
  const [a = 0, b = 0, c = 0, d = 0] = (v4 ?? '').split('.').map(Number);
  const tail = v4 === undefined ? '' : `${((a << 8) | b).toString(16)}:${((c << 8) | d).toString(16)}`;
  const [head = '', rest] = (v4 === undefined ? address : address.slice(0, -v4.length) + tail).split('::');
  const parse = (part: string): number[] =>
    part
      .split(':')
      .filter(Boolean)
      .map((group) => Number.parseInt(group, 16));
  const left = parse(head);
  const right = parse(rest ?? '');
  return [...left, ...Array<number>(GROUPS - left.length - right.length).fill(0), ...right];
}
