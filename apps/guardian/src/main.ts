#!/usr/bin/env node
import { setDefaultAutoSelectFamilyAttemptTimeout } from 'node:net';
import { ADDRESS_ATTEMPT_MS } from '@wardkeep/protocol/internal';
import { parseCommand } from './arguments.js';
import { StartError } from './platform/start-error.js';
import { codeOf, toStartError } from './platform/system-fault.js';
import { USAGE } from './usage.js';
import { writeLine } from './write-line.js';

async function main(): Promise<void> {
  const { values, positionals } = parseCommand(process.argv.slice(2));
  if (values.help === true) {
    process.stdout.write(USAGE);
    return;
  }
  if (values.version === true) {
    const { SOFTWARE_COMMIT, SOFTWARE_VERSION } = await import('./modules/membership/software-version.js');
    process.stdout.write(`${SOFTWARE_VERSION}+${SOFTWARE_COMMIT}\n`);
    return;
  }
  const { COMMANDS } = await import('./commands.js');
  const command = COMMANDS[positionals[0] ?? ''];
  if (command === undefined || positionals.length > 1) {
    process.stderr.write(USAGE);
    process.exitCode = 2;
    return;
  }
  await command(values);
}

/** Writes a failure to standard error as one JSON line, and returns the exit code. */
function describeFailure(cause: unknown, what = 'node cannot run'): number {
  const error = toStartError(cause, what);
  const isExpected = error instanceof StartError || (error instanceof Error && error.name === 'ProtocolError');
  const code = isExpected ? codeOf(error) : 'INTERNAL';
  const message = error instanceof Error ? error.message : String(error);
  writeLine(process.stderr, JSON.stringify({ code, message }));
  return code === 'USAGE' ? 2 : 1;
}

// The parent process may have closed the pipe.
process.stdout.on('error', (error) => {
  if (codeOf(error) !== 'EPIPE') process.exit(describeFailure(error, 'output cannot be written'));
});
// An error on standard error cannot be reported anywhere.
process.stderr.on('error', () => undefined);

setDefaultAutoSelectFamilyAttemptTimeout(ADDRESS_ATTEMPT_MS);

try {
  await main();
} catch (error) {
  process.exit(describeFailure(error));
}
