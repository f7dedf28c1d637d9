import { CommanderError } from 'commander';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { adviceOn, PENDING_ADVICE } from './advice.js';
import { CliError, NodeStartError } from './cli-error.js';
import type { Session } from './define-command.js';
import type { ExitCode } from './exit-codes.js';
import { failureOf } from './failure.js';

/** Prints why a command failed, with advice, and returns its exit code. */
export function reportFailure(error: unknown, { terminal, signal }: Session, isJson: boolean): ExitCode {
  return fail(signal.aborted ? interrupted(error) : asUsage(error), terminal, isJson);
}

/** After an interrupt, any error is reported as the interrupt. */
function interrupted(cause: unknown): CliError {
  return new CliError('INTERRUPTED', 'interrupted', { cause });
}

function asUsage(error: unknown): unknown {
  if (!(error instanceof CommanderError)) return error;
  const isBare = error.code === 'commander.help';
  const message = isBare ? 'a command is required' : error.message.replace(/^error: /, '');
  return new CliError('USAGE', message, { cause: error });
}

/** Whether the error's message needs no generic advice. */
const includesAdvice = (error: unknown): boolean => error instanceof CliError || error instanceof NodeStartError;

function fail(error: unknown, terminal: Terminal, isJson: boolean): ExitCode {
  const { exitCode, code, message, extras } = failureOf(error);
  if (isJson) terminal.out(`${JSON.stringify({ ok: false, code, message, ...extras })}\n`);
  else if (!(error instanceof CliError && error.cause instanceof CommanderError)) {
    const pending = extras.isPending === true ? [PENDING_ADVICE] : [];
    terminal.err(joinLines([`wardkeep: ${message}`, ...pending, ...adviceOn(code, extras, includesAdvice(error))]));
  }
  return exitCode;
}
