// Loaded into a node by `--import`. It connects to its peers' own ports, so that the meter neither counts nor delays their traffic.
import { Socket } from 'node:net';

const ports = JSON.parse(process.env.WARDKEEP_BENCH_PORTS ?? '{}') as Record<string, number | undefined>;
const { connect } = Socket.prototype;

Socket.prototype.connect = function (this: Socket, ...args: unknown[]): Socket {
  // Node.js itself hands on one list with options and listener.
  const given = (Array.isArray(args[0]) ? args[0] : args) as [{ readonly port?: number }];
  const port = ports[String(given[0].port)];
  if (port !== undefined) given[0] = { ...given[0], port };
  return Reflect.apply(connect, this, args) as Socket;
};
