import { Socket } from 'node:net';
import process from 'node:process';

/* Loaded by `--import`. A frozen config signs URLs with fixed ports; connections to them go to the free ports where this test's nodes listen. */
const ports = JSON.parse(process.env.WARDKEEP_TEST_PORTS ?? '{}');
const { connect } = Socket.prototype;

Socket.prototype.connect = function (...args) {
  // Node.js itself passes one list with the options and the listener.
  const given = Array.isArray(args[0]) ? args[0] : args;
  const port = ports[given[0]?.port];
  if (port !== undefined) given[0] = { ...given[0], port };
  return connect.apply(this, args);
};
