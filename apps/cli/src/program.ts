import { Command, CommanderError } from 'commander';
import { addOperatorCommands } from './auth/operator.command.js';
import { addActivityCommand } from './backups/activity.command.js';
import { addEnrolCommands } from './backups/enrol.command.js';
import { addOwnBackupCommands } from './backups/owner.command.js';
import { addBeneficiaryCommand } from './backups/beneficiary.command.js';
import { addNameCommands } from './backups/name.command.js';
import { addPolicyCommands } from './backups/policy.command.js';
import { addCaseCommands } from './cases/case.command.js';
import { addPracticeCommands } from './cases/practice.command.js';
import { addClaimCommands } from './claims/claim.command.js';
import { PENDING_ADVICE, adviceOn } from './command/advice.js';
import { CliError, NodeStartError } from './command/cli-error.js';
import { type Session, encodeOutcome, type CommandOutcome } from './command/define-command.js';
import { EXIT, EXIT_HELP, type ExitCode } from './command/exit-codes.js';
import { failureOf } from './command/failure.js';
import { addFederationCommands } from './federation/federation.command.js';
import { addInviteCommands } from './federation/invite.command.js';
import { addJoinCommand } from './membership/join.command.js';
import { addGuardianCommands } from './node/guardian.command.js';
import { addConfirmMailCommand, addMailCommands } from './notifications/mail.command.js';
import { addFedimintCommands } from './fedimint/fedimint.command.js';
import { addPortalCommands } from './portal/portal.command.js';
import { addReshareCommands } from './reshare/reshare.command.js';
import { addEmergencyCommands } from './share-files/emergency.command.js';
import type { Terminal } from './terminal/terminal.js';
import { joinLines, safeTerminal } from './terminal/safe-terminal.js';
import { readVersion } from './version.js';

/** In the order of the help. */
const COMMAND_GROUPS: readonly ((program: Command, session: Session) => void)[] = [
  addGuardianCommands,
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
  addBeneficiaryCommand,
  addNameCommands,
  addMailCommands,
  addConfirmMailCommand,
  addActivityCommand,
  addClaimCommands,
  addEmergencyCommands,
  addFedimintCommands,
  addPortalCommands,
];

/** Runs one `wardkeep` command and returns its exit code. */
export async function runCli(argv: readonly string[], output: Terminal, signal: AbortSignal): Promise<ExitCode> {
  const terminal = safeTerminal(output);
  const isJson = argv.includes('--json');
  let hasReported = false;
  const report = (outcome: CommandOutcome): void => {
    hasReported = true;
    terminal.out(isJson ? encodeOutcome(outcome) : joinLines(outcome.text));
  };
  try {
    await buildProgram({ terminal, signal, report }, isJson).parseAsync(argv, { from: 'user' });
    return EXIT.done;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT.done;
    // `--json` prints exactly one object, so an error after an early report goes to standard error.
    return fail(signal.aborted ? interrupted(error) : asUsage(error), terminal, isJson && !hasReported);
  }
}

/** @param isJson - suppresses commander's own error output */
export function buildProgram(session: Session, isJson = false): Command {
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
  for (const add of COMMAND_GROUPS) add(program, session);
  return program;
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
