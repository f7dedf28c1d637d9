import { parseArgs } from 'node:util';
import { StartError } from './platform/start-error.js';

const text = { type: 'string' } as const;
const OPTIONS = {
  dir: text,
  name: text,
  url: text,
  contact: text,
  'public-host': text,
  'public-port': text,
  'admin-host': text,
  'admin-port': text,
  'metrics-port': text,
  'tls-cert': text,
  'tls-key': text,
  'root-key': text,
  'log-level': text,
  'behind-proxy': { type: 'boolean' },
  out: text,
  file: text,
  replace: text,
  check: { type: 'boolean' },
  sheet: { type: 'boolean' },
  'keep-accounts': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'V' },
} as const;

export type Values = ReturnType<typeof parseCommand>['values'];

/** Parses the command line of `wardkeep-guardian`. */
export function parseCommand(args: string[]) {
  try {
    return parseArgs({ args, options: OPTIONS, allowPositionals: true });
  } catch (cause) {
    throw new StartError('USAGE', cause instanceof Error ? cause.message.toLowerCase() : 'invalid arguments', {
      cause,
    });
  }
}
