import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { lruCache } from '@wardkeep/crypto/internal';
import type { NodeConfig } from '../config/node-config.js';
import { forwardedCallerOf, peerOf } from './client-address.js';
import { guardPipelining } from './pipelining.js';
import { matchProxies } from './trusted-proxies.js';

/** Maximum connections to one listener from unknown addresses. */
const MAX_CONNECTIONS = 1000;
/** Additional connections reserved for addresses from which peers have authenticated. */
const PEERS_RESERVE = 200;
/** An address can have more only while the listener has room. Behind a trusted proxy, its requests in progress count. */
const SHARE_PER_ADDRESS = 100;
/** Maximum peer addresses to track; more than a federation uses. */
const MAX_PEERS = 256;

/** One listener's connections. */
interface Connections {
  total: number;
  /** Oldest first. */
  readonly byAddress: Map<string, Set<Socket>>;
  /** Clients' connections that are between two requests, longest idle first. */
  readonly idle: Set<Socket>;
}

/**
 * Limits open connections per listener. One address may use all the room that others leave, because it may be a whole meeting.
 * A full listener closes a connection to make room, so that nobody shuts out a veto by holding connections, even at the owner's
 * own address. If none may be closed, the new one is closed unread.
 */
export class ConnectionLimits {
  readonly #peers = lruCache<string, true>(MAX_PEERS);

  constructor(private readonly config: NodeConfig) {}

  /** Records a subscriber from which an authenticated peer request came. */
  rememberPeer(address: string): void {
    this.#peers.set(address, true);
  }

  /** Applies the limits to a network listener. */
  guard(server: Server): void {
    const open: Connections = { total: 0, byAddress: new Map(), idle: this.#trackIdle(server) };
    const isProxy = matchProxies(this.config.file);
    guardPipelining(server);
    server.on('connection', (socket: Socket) => {
      const address = peerOf({ socket });
      if (open.total >= this.#maxTotal(address) && !makeRoom(open)) {
        socket.destroy();
        return;
      }
      open.total += 1;
      socket.once('close', () => (open.total -= 1));
      if (!isProxy(socket.remoteAddress)) socket.once('close', trackAddress(open, socket, address));
    });
    server.on('request', (request: IncomingMessage, response: ServerResponse) => {
      if (isProxy(request.socket.remoteAddress))
        response.once('close', trackAddress(open, request.socket, forwardedCallerOf(request)));
    });
  }

  #trackIdle(server: Server): Set<Socket> {
    const idle = new Set<Socket>();
    const seen = new WeakSet<Socket>();
    server.on('request', ({ socket }: IncomingMessage, response: ServerResponse) => {
      idle.delete(socket);
      if (!seen.has(socket)) socket.once('close', () => idle.delete(socket));
      seen.add(socket);
      response.once('finish', () => {
        if (!socket.destroyed && !this.#peers.has(peerOf({ socket }))) idle.add(socket);
      });
    });
    return idle;
  }

  #maxTotal(address: string): number {
    return this.#peers.has(address) ? MAX_CONNECTIONS + PEERS_RESERVE : MAX_CONNECTIONS;
  }
}

/** @returns A function that ends the tracking. */
function trackAddress({ byAddress }: Connections, socket: Socket, address: string): () => void {
  const sockets = byAddress.get(address) ?? new Set();
  byAddress.set(address, sockets.add(socket));
  return () => {
    if (sockets.delete(socket) && sockets.size === 0) byAddress.delete(address);
  };
}

/** Closes the longest-idle connection, or else the oldest one of the address that is furthest over its share. */
function makeRoom({ byAddress, idle }: Connections): boolean {
  const [longestIdle] = idle;
  if (longestIdle !== undefined) {
    idle.delete(longestIdle);
    longestIdle.destroy();
    return true;
  }
  const most = [...byAddress.values()].reduce((a, b) => (b.size > a.size ? b : a), new Set<Socket>());
  const [oldest] = most;
  if (oldest === undefined || most.size <= SHARE_PER_ADDRESS) return false;
  most.delete(oldest);
  oldest.destroy();
  return true;
}
