import { setDefaultAutoSelectFamilyAttemptTimeout } from 'node:net';
import { ADDRESS_ATTEMPT_MS } from '@wardkeep/protocol/internal';
import type { ExitCode } from './command/exit-codes.js';
import { runCli } from './program.js';
import type { Terminal } from './terminal/terminal.js';

const LINGER_MS = 250;

/** Runs a command as the work of this whole process, whose signals interrupt it. */
export async function runProcess(argv: readonly string[], terminal: Terminal): Promise<ExitCode> {
  setDefaultAutoSelectFamilyAttemptTimeout(ADDRESS_ATTEMPT_MS);

  const interruption = new AbortController();
  // The first Ctrl-C lets the operation save its progress; the second kills the process.
  process.once('SIGINT', () => interruption.abort());
  process.once('SIGTERM', () => interruption.abort());
  // On a closed terminal, stop a foreground node, which would otherwise treat SIGHUP as a reload.
  process.once('SIGHUP', () => interruption.abort());

  const code = await runCli(argv, terminal, interruption.signal);
  // An aborted `fetch` goes on connecting to a hanging guardian, which would keep the process for ten seconds.
  setInterval(() => {
    if (process.stdout.writableLength + process.stderr.writableLength === 0) process.exit(code);
  }, LINGER_MS).unref();
  return code;
}
