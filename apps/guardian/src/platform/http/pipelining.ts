import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/** Requests on one connection that wait behind an unfinished response. A connection with more is closed. */
export const MAX_PIPELINED = 16;

/**
 * Bounds pipelined requests, and closes their responses with the connection. Node.js emits no `close` on a response that
 * still waits for its turn, so whatever it holds, such as body memory or an event stream, would never be released.
 */
export function guardPipelining(server: Server): void {
  const waitingOn = new WeakMap<Socket, Set<ServerResponse>>();
  const track = (socket: Socket): Set<ServerResponse> => {
    const waiting = new Set<ServerResponse>();
    waitingOn.set(socket, waiting);
    socket.once('close', () => {
      for (const response of waiting) response.destroy().emit('close');
    });
    return waiting;
  };
  server.on('request', ({ socket }: IncomingMessage, response: ServerResponse) => {
    if (response.socket !== null) return;
    const waiting = waitingOn.get(socket) ?? track(socket);
    const forget = (): void => void waiting.delete(response);
    waiting.add(response.once('socket', forget).once('close', forget));
    if (waiting.size > MAX_PIPELINED) socket.destroy();
  });
}
