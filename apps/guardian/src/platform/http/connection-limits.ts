import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { lruCache } from '@wardkeep/crypto/internal';
import { isLoopback, NodeConfig } from '../config/node-config.js';
import { peerOf } from './client-address.js';
import { guardPipelining } from './pipelining.js';
import { matchProxies } from './trusted-proxies.js';

/** Maximum connections to one listener from unknown addresses. */
const MAX_CONNECTIONS = 1000;
/** Additional connections reserved for addresses from which peers have authenticated. */
const PEERS_RESERVE = 200;
/** Does not apply to a trusted proxy, which must enforce its own limit. */
const MAX_PER_ADDRESS = 100;
/** Maximum peer addresses to track; more than a federation uses. */
const MAX_PEERS = 256;

/**
 * Limits open connections per listener and per address. A full listener closes its longest-idle connection to make room,
 * so that clients that have finished do not shut out a veto. Other excess connections are closed unread.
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
    const open = new Map<string, number>();
    const idle = this.#trackIdle(server);
    const isProxy = matchProxies(this.config.file);
    let total = 0;
    guardPipelining(server);
    server.on('connection', (socket: Socket) => {
      const address = peerOf({ socket });
      const ofAddress = open.get(address) ?? 0;
      const max = isProxy(socket.remoteAddress) ? MAX_CONNECTIONS : this.#maxFor(address);
      if (ofAddress >= max || (total >= this.#maxTotal(address) && !closeOldest(idle))) {
        socket.destroy();
        return;
      }
      total += 1;
      open.set(address, ofAddress + 1);
      socket.once('close', () => {
        total -= 1;
        const left = (open.get(address) ?? 0) - 1;
        if (left > 0) open.set(address, left);
        else open.delete(address);
      });
    });
  }

  /** Returns the live set of clients' connections that are between two requests, longest idle first. */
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

  #maxFor(address: string): number {
    return isLoopback(address) ? MAX_PER_ADDRESS * this.config.file.loopbackRateFactor : MAX_PER_ADDRESS;
  }
}

function closeOldest(idle: Set<Socket>): boolean {
  const [oldest] = idle;
  if (oldest === undefined) return false;
  idle.delete(oldest);
  oldest.destroy();
  return true;
}
