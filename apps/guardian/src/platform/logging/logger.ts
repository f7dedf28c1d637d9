import { Writable } from 'node:stream';
import type { LoggerService } from '@nestjs/common';
import pino from 'pino';
import { escapeControls } from '@wardkeep/protocol/internal';
import { codeOf } from '../system-fault.js';

/** The node's log. Bodies and headers are never logged, and fields with secret-like names are redacted. */
export type Log = pino.Logger;

/** Injection token of the node's {@link Log}. */
export const LOG = Symbol('log');

/** `input` is where an error from `new URL` keeps the whole URL, which may be a connection string. */
const SECRET_NAMES = [
  'authorization',
  'cookie',
  'password',
  'token',
  'secret',
  'memorable',
  'identity',
  'passphrase',
  'input',
];

/** Creates a logger that writes JSON lines, by default to standard output. `level` is as in `node.json`. */
export function createLog(level: string, sink?: Writable): Log {
  return pino(
    {
      level,
      base: null,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      // JSON leaves C1 and bidirectional controls unescaped, and the log may be a terminal.
      hooks: { streamWrite: escapeControls },
      redact: {
        paths: SECRET_NAMES.flatMap((name) => [name, `*.${name}`, `*.*.${name}`, `*.*.*.${name}`]),
        censor: 'REDACTED',
      },
    },
    sink ?? standardOutput(),
  );
}

/** A warning on standard error, never an error response. */
type LogCode =
  /** The node cannot write its diagnostic log, and is dropping lines. */
  'LOG_LOST';

/** Bytes buffered for a full disk or a slow reader. Further lines are dropped. */
const WAITING_BYTES = 1024 * 1024;

/** If the log cannot be written, as on a full disk, the node keeps running and warns once on standard error. */
function standardOutput(): pino.DestinationStream {
  const output = pino.destination({ fd: 1, sync: true, maxLength: WAITING_BYTES });
  let reported = '';
  output.on('error', (error: unknown) => {
    const code = codeOf(error) || 'UNKNOWN';
    if (code === reported) return;
    reported = code;
    const fault: { code: LogCode; message: string } = {
      code: 'LOG_LOST',
      message: `log cannot be written (${code}): lines are lost until it can`,
    };
    process.stderr.write(`${JSON.stringify(fault)}\n`);
  });
  return output;
}

const textOf = (message: object): string =>
  'message' in message && typeof message.message === 'string' ? message.message : 'see err';

/** Adapts the node's log for `NestFactory.create`. Nest's start-up messages go to `debug`. */
export function nestLogger(log: Log): LoggerService {
  const write =
    (level: 'debug' | 'warn' | 'error' | 'fatal') =>
    (message: unknown, ...rest: unknown[]): void => {
      const last = rest.at(-1);
      const context = typeof last === 'string' ? last : undefined;
      if (typeof message !== 'object' || message === null) log[level]({ context }, String(message));
      // Nest also passes errors and other objects as the message.
      else log[level]({ context, err: message }, textOf(message));
    };
  const debug = write('debug');
  return { log: debug, debug, verbose: debug, warn: write('warn'), error: write('error'), fatal: write('fatal') };
}
