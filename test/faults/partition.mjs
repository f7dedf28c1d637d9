import { Socket } from 'node:net';
import { isLinkCut } from './is-link-cut.mjs';

/**
 * Loaded into a node by `--import`: has it reach only those on its own side of a cut. The public ports of one side stand in a file that all
 * nodes of a test share, and that may be written at any time; without it everybody reaches everybody. The product has no switch for it.
 */
const file = process.env.WARDKEEP_TEST_CUT_FILE || undefined;
const ownPort = process.argv[process.argv.indexOf('--public-port') + 1];
/** Nobody answers there. */
const NOWHERE = 1;

const isCutOffFrom = (port) => isLinkCut(file, ownPort, String(port));

if (file !== undefined) {
  const { connect, write } = Socket.prototype;
  const ports = new WeakMap();

  Socket.prototype.connect = function (...args) {
    // Node.js itself hands on one list with options and listener.
    const given = Array.isArray(args[0]) ? args[0] : args;
    const [options] = given;
    if (typeof options === 'object' && options.port !== undefined) {
      ports.set(this, options.port);
      if (isCutOffFrom(options.port)) given[0] = { ...options, port: NOWHERE };
    }
    return connect.apply(this, args);
  };
  // Connections are kept for later requests.
  Socket.prototype.write = function (...args) {
    if (ports.has(this) && isCutOffFrom(ports.get(this))) this.destroy(new Error('cut off by a test'));
    return write.apply(this, args);
  };
}
