import { setDefaultAutoSelectFamilyAttemptTimeout } from 'node:net';
import { ADDRESS_ATTEMPT_MS } from '@wardkeep/protocol/internal';
import type { ExitCode } from './command/exit-codes.js';
import { runCli } from './program.js';
import type { Terminal } from './terminal/terminal.js';

/** Runs a command as the work of this whole process, whose signals interrupt it. */
export function runProcess(argv: readonly string[], terminal: Terminal): Promise<ExitCode> {
  setDefaultAutoSelectFamilyAttemptTimeout(ADDRESS_ATTEMPT_MS);

  const interruption = new AbortController();
  // The first Ctrl-C lets the operation save its progress; the second kills the process.
  process.once('SIGINT', () => interruption.abort());
  process.once('SIGTERM', () => interruption.abort());
  // On a closed terminal, stop a foreground node, which would otherwise treat SIGHUP as a reload.
  process.once('SIGHUP', () => interruption.abort());

  return runCli(argv, terminal, interruption.signal);
}
