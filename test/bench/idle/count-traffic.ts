// Loaded into a node by `--import`. On SIGUSR2 it logs the bytes that all its TCP connections have carried.
import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';

const open = new Set<Socket>();
let closedBytes = 0;
const bytesOf = (socket: Socket): number => socket.bytesRead + socket.bytesWritten;

for (const channel of ['net.client.socket', 'net.server.socket'])
  subscribe(channel, (message) => {
    const { socket } = message as { readonly socket: Socket };
    // The console's socket has no port.
    if (channel === 'net.server.socket' && socket.localPort === undefined) return;
    open.add(socket);
    socket.once('close', () => {
      open.delete(socket);
      closedBytes += bytesOf(socket);
    });
  });

process.on('SIGUSR2', () => {
  const trafficBytes = [...open].reduce((sum, socket) => sum + bytesOf(socket), closedBytes);
  process.stdout.write(`${JSON.stringify({ trafficBytes })}\n`);
});
