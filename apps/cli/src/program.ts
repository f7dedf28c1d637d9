import { Command, CommanderError } from 'commander';
import type { CommandOutcome, Session } from './command/define-command.js';
import { EXIT, EXIT_HELP, type ExitCode } from './command/exit-codes.js';
import { COMMANDS } from './commands.js';
import { joinLines, safeTerminal } from './terminal/safe-terminal.js';
import type { Terminal } from './terminal/terminal.js';
import { readVersion } from './version.js';

/** Runs one `wardkeep` command and returns its exit code. */
export async function runCli(argv: readonly string[], output: Terminal, signal: AbortSignal): Promise<ExitCode> {
  const terminal = safeTerminal(output);
  const isJson = argv.includes('--json');
  let hasReported = false;
  const report = (outcome: CommandOutcome): void => {
    hasReported = true;
    terminal.out(isJson ? `${JSON.stringify({ ok: true, ...outcome.json })}\n` : joinLines(outcome.text));
  };
  const session = { terminal, signal, report };
  const named = argv.filter((arg) => Object.hasOwn(COMMANDS, arg)).slice(0, 1);
  // A command can run for months, and an upgrade may have replaced the program's files by the time it fails.
  if (named.length > 0) await loadFailureReport();
  try {
    const program = await buildProgram(session, named, isJson);
    await program.parseAsync(argv, { from: 'user' });
    return EXIT.done;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT.done;
    const { reportFailure } = await loadFailureReport();
    // `--json` prints exactly one object, so an error after an early report goes to standard error.
    return reportFailure(error, session, isJson && !hasReported);
  }
}

const loadFailureReport = () => import('./command/report-failure.js');

/**
 * @param loaded - the top-level commands that can run; the others only appear in the help
 * @param isJson - suppresses commander's own error output
 */
export async function buildProgram(
  session: Session,
  loaded: readonly string[] = Object.keys(COMMANDS),
  isJson = false,
): Promise<Command> {
  const program = new Command('wardkeep')
    .description('Social recovery and inheritance for wallet keys, kept by independent guardians.')
    .version(readVersion())
    .exitOverride()
    .configureOutput({
      writeOut: (text) => session.terminal.out(text),
      writeErr: (text) => {
        if (!isJson) session.terminal.err(text);
      },
    })
    .showHelpAfterError('(add --help for usage)')
    .addHelpText('after', `\n${EXIT_HELP}`);
  for (const [name, { summary, load }] of Object.entries(COMMANDS)) {
    const command = program.command(name).description(summary);
    if (loaded.includes(name)) (await load())(command, session);
  }
  return program;
}
