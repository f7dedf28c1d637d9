import { Command, CommanderError } from 'commander';
import { CliError, StartRefusal } from './command/cli-error.js';
import type { Session } from './command/define-command.js';
import { EXIT, EXIT_HELP, type ExitCode } from './command/exit-codes.js';
import { failureOf } from './command/failure.js';
import { encodeOutcome, type CommandOutcome } from './command/outcome.js';
import { addActivityCommand } from './commands/activity.js';
import { addCaseCommands } from './commands/case.js';
import { addClaimCommands } from './commands/claim.js';
import { addConfirmMailCommand } from './commands/confirm-mail.js';
import { addEmergencyCommands } from './commands/emergency.js';
import { addEnrolCommands } from './commands/enrol.js';
import { addFederationCommands } from './commands/federation.js';
import { addGuardianCommands } from './commands/guardian.js';
import { addShareFileCommands } from './commands/guardian-shares.js';
import { addInviteCommands } from './commands/invite.js';
import { addJoinCommand } from './commands/join.js';
import { addMailCommands } from './commands/mail.js';
import { addOperatorCommands } from './commands/operator.js';
import { addOwnBackupCommands } from './commands/own-backups.js';
import { addPolicyCommands } from './commands/policy.js';
import { addPortalCommands } from './commands/portal.js';
import { addPracticeCommands } from './commands/practice.js';
import { addReshareCommands } from './commands/reshare.js';
import { adviceOn } from './terminal/advice.js';
import type { Terminal } from './terminal/terminal.js';

/** Every group of commands, in the order of the help. */
const COMMAND_GROUPS: readonly ((program: Command, session: Session) => void)[] = [
  addGuardianCommands,
  addShareFileCommands,
  addFederationCommands,
  addReshareCommands,
  addInviteCommands,
  addCaseCommands,
  addPracticeCommands,
  addOperatorCommands,
  addJoinCommand,
  addEnrolCommands,
  addOwnBackupCommands,
  addPolicyCommands,
  addMailCommands,
  addConfirmMailCommand,
  addActivityCommand,
  addClaimCommands,
  addEmergencyCommands,
  addPortalCommands,
];

/**
 * Runs one command of `wardkeep`.
 *
 * @returns how the process should end
 */
export async function runCli(argv: readonly string[], terminal: Terminal, signal: AbortSignal): Promise<ExitCode> {
  const isJson = argv.includes('--json');
  let hasReported = false;
  const report = (outcome: CommandOutcome): void => {
    hasReported = true;
    terminal.out(isJson ? encodeOutcome(outcome) : outcome.text.map((line) => `${line}\n`).join(''));
  };
  try {
    await buildProgram({ terminal, signal, report }, isJson).parseAsync(argv, { from: 'user' });
    return EXIT.done;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT.done;
    // One JSON object is promised, and a node that dies later has had it.
    return fail(signal.aborted ? interrupted(error) : asUsage(error), terminal, isJson && !hasReported);
  }
}

/**
 * Builds the program with all its commands.
 *
 * @param isJson - keeps commander's own messages off the terminal
 */
export function buildProgram(session: Session, isJson = false): Command {
  const program = new Command('wardkeep')
    .description('Social recovery for wallet keys, kept by independent guardians.')
    .version('0.1.0')
    .exitOverride()
    .configureOutput({
      writeOut: (text) => session.terminal.out(text),
      writeErr: (text) => {
        if (!isJson) session.terminal.err(text);
      },
    })
    .showHelpAfterError('(add --help to see how it is used)')
    .addHelpText('after', `\n${EXIT_HELP}`);
  for (const add of COMMAND_GROUPS) add(program, session);
  return program;
}

/** Whatever broke off, broke off because the person wanted it to. */
function interrupted(cause: unknown): CliError {
  return new CliError('INTERRUPTED', 'interrupted', { cause });
}

function asUsage(error: unknown): unknown {
  if (!(error instanceof CommanderError)) return error;
  const isBare = error.code === 'commander.help';
  const message = isBare ? 'name a command' : error.message.replace(/^error: /, '');
  return new CliError('USAGE', message, { cause: error });
}

/** Whether the message of an error is all that there is to say, unless its code has an advice of its own. */
const saysWhatToDo = (error: unknown): boolean => error instanceof CliError || error instanceof StartRefusal;

function fail(error: unknown, terminal: Terminal, isJson: boolean): ExitCode {
  const { exitCode, code, message, extras } = failureOf(error);
  if (isJson) terminal.out(`${JSON.stringify({ ok: false, code, message, ...extras })}\n`);
  else if (!(error instanceof CliError && error.cause instanceof CommanderError)) {
    terminal.err(`${['wardkeep: '.concat(message), ...adviceOn(code, extras, saysWhatToDo(error))].join('\n')}\n`);
  }
  return exitCode;
}
