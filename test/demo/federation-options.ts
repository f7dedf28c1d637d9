import { resolve } from 'node:path';
import { parseArgs } from 'node:util';

/** Help of `npm run federation`. */
export const FEDERATION_USAGE = `usage: npm run federation -- [options]

Starts a federation of guardian nodes on this machine and runs until Ctrl-C. For development only: one operator
controls all guardians. Their email is printed instead of delivered.

  --guardians N            number of guardians (default: 5)
  --recover-threshold T    shares needed to recover a key (default: a majority)
  --approval-threshold Q   approvals needed for a claim (default: T)
  --delay SECONDS          waiting time after approval, for owners and heirs (default: 60)
  --sealed                 complete the founding ceremony (default)
  --before-ceremony        only start the nodes, so that you can run the ceremony yourself
  --down N                 stop the last N guardians after startup (default: 0)
  --dir DIR                data folder; an existing federation in it is restarted
  --keep                   keep the data folder on exit (implied by --dir)
  --json                   print one JSON object when the federation is ready
`;

/** Options of `npm run federation`. */
export interface FederationOptions {
  readonly guardians: number;
  readonly recoverThreshold: number;
  readonly approvalThreshold: number;
  readonly delaySeconds: number;
  readonly isSealed: boolean;
  readonly down: number;
  readonly dir: string | null;
  readonly keep: boolean;
  readonly json: boolean;
  readonly help: boolean;
}

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;

/**
 * Parses the command-line options.
 *
 * @throws Error with a message for the user
 */
export function parseFederationOptions(argv: readonly string[]): FederationOptions {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      guardians: text,
      'recover-threshold': text,
      'approval-threshold': text,
      delay: text,
      sealed: flag,
      'before-ceremony': flag,
      down: text,
      dir: text,
      keep: flag,
      json: flag,
      help: { type: 'boolean', short: 'h' },
    },
  });
  const guardians = whole('guardians', values.guardians, 3, 50, 5);
  const majority = Math.floor(guardians / 2) + 1;
  const recoverThreshold = whole('recover-threshold', values['recover-threshold'], majority, guardians, majority);
  const approvalThreshold = whole(
    'approval-threshold',
    values['approval-threshold'],
    recoverThreshold,
    guardians,
    recoverThreshold,
  );
  if (values.sealed === true && values['before-ceremony'] === true) {
    throw new Error('give --sealed or --before-ceremony, not both');
  }
  return {
    guardians,
    recoverThreshold,
    approvalThreshold,
    delaySeconds: whole('delay', values.delay, 0, 366 * 86_400, 60),
    isSealed: values['before-ceremony'] !== true,
    down: whole('down', values.down, 0, guardians - 1, 0),
    dir: values.dir === undefined ? null : resolve(process.env.INIT_CWD ?? '.', values.dir),
    keep: values.keep === true || values.dir !== undefined,
    json: values.json === true,
    help: values.help === true,
  };
}

function whole(name: string, value: string | undefined, low: number, high: number, fallback: number): number {
  if (value === undefined) return fallback;
  const number = Number(value);
  if (!/^\d+$/.test(value) || number < low || number > high) {
    throw new Error(`--${name} must be a whole number from ${String(low)} to ${String(high)}`);
  }
  return number;
}
