import type { Command } from 'commander';
import * as z from 'zod';
import { CLI_ERROR_CODES, CliError, NodeError, type CliErrorCode } from '../command/cli-error.js';
import { defineCommand, wholeNumber, type Call, type CommandOutcome, type Session } from '../command/define-command.js';
import { readStoredIdentity } from '../input/identity.js';
import { MAX_SKIP_MS } from './shifted-clock.js';
import type { TrialStatus } from './unbundled/api.js';
import { sendCall, TrialError, type CallName } from './unbundled/send-call.js';

const MAX_GUARDIANS = 12;
const guardianField = wholeNumber(1, MAX_GUARDIANS);
const timeField = wholeNumber(0, Number.MAX_SAFE_INTEGER).optional();

const CHOICE_OPTIONS = {
  '--claim <id>': 'the claim (default: every open one)',
  '--guardians <number...>': 'who acts, by number from 1 (default: all that are running)',
} as const;
const choiceFields = { claim: z.string().optional(), guardians: z.array(guardianField).optional() };
const choiceOf = <Rest>({ claim, ...rest }: { readonly claim?: string | undefined } & Rest) => ({
  claimId: claim,
  ...rest,
});

function outcomeOf(status: TrialStatus, ...first: readonly string[]): CommandOutcome {
  const guardians = status.guardians.map(
    ({ name, url, isRunning }, at) => `Guardian ${String(at + 1)}: ${name}, ${isRunning ? url : 'stopped'}`,
  );
  return { json: { ...status }, text: [...first, `Time: ${new Date(status.now).toISOString()}`, ...guardians] };
}

const placesOf = ({ dir, home, invite }: TrialStatus): string[] => [
  `Folder, for --dir: ${dir}`,
  `Portal: ${home}`,
  `Invite: ${invite}`,
];

interface CallSpec<Fields extends z.ZodRawShape> {
  readonly summary: string;
  readonly options?: Readonly<Record<string, string>>;
  readonly fields?: Fields;
  /** Makes the call's argument of the options. */
  readonly input?: (options: z.output<z.ZodObject<Fields>>, terminal: Call<unknown>['terminal']) => unknown;
  /** Lines before the time and the guardians. */
  readonly text?: (status: TrialStatus) => string[];
}

/** Registers a call of `wardkeep/trial` as a command of the same name: `skipWait` becomes `skip-wait`. */
function defineCall<Fields extends z.ZodRawShape>(
  group: Command,
  session: Session,
  name: CallName,
  { summary, options, fields, input, text }: CallSpec<Fields>,
): void {
  defineCommand(group, session, {
    usage: name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
    summary,
    options: { '--dir <dir>': "the trial's folder", ...options },
    schema: z.strictObject({ dir: z.string().min(1), ...fields }) as z.ZodType<{ dir: string }>,
    async run({ options: { dir, ...own }, terminal }) {
      const argument = await input?.(own as z.output<z.ZodObject<Fields>>, terminal);
      const status = await sendCall(dir, name, argument).catch((error: unknown) => {
        throw error instanceof TrialError ? asCommandError(error) : error;
      });
      return outcomeOf(status, ...(text?.(status) ?? []));
    },
  });
}

/** Gives the error the exit code that it would have had in the trial's own process. */
const asCommandError = ({ code, message }: TrialError): Error =>
  Object.hasOwn(CLI_ERROR_CODES, code) ? new CliError(code as CliErrorCode, message) : new NodeError(code, message);

export function addTrialCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'start',
    summary: 'start guardians on this machine and found their federation, in the foreground',
    help: 'A recovery waits seven days. The trial is no place for real secrets, and is erased when it ends.',
    options: {
      '--dir <dir>': 'a new folder for its data (default: a temporary one)',
      '--guardians <count>': `3 to ${String(MAX_GUARDIANS)}, of whom a majority decides (default: 3)`,
    },
    schema: z.strictObject({ dir: z.string().min(1).optional(), guardians: wholeNumber(3, MAX_GUARDIANS).default(3) }),
    async run({ options, report, signal }) {
      const { runTrial } = await import('./run-trial.js');
      const first = 'The trial is ready. Ctrl-C stops and erases it.';
      await runTrial(options, (status) => report(outcomeOf(status, first, ...placesOf(status))), signal);
      return null;
    },
  });

  const define = <Fields extends z.ZodRawShape>(name: CallName, spec: CallSpec<Fields>): void =>
    defineCall(group, session, name, spec);
  const onClaims = { options: CHOICE_OPTIONS, fields: choiceFields, input: choiceOf };
  const onGuardian = {
    options: { '--guardian <number>': 'its number, from 1' },
    fields: { guardian: guardianField },
    input: ({ guardian }: { readonly guardian: number }) => guardian,
  };

  define('status', {
    summary: 'show the invite, the time, the guardians and the warnings that they have sent',
    text: (status) => [
      ...placesOf(status),
      ...status.warnings.map(({ from, to, text }) => `${from} to ${to}: ${text}`),
    ],
  });
  define('approve', { summary: 'have guardians approve claims, and warn the owner', ...onClaims });
  define('reject', { summary: 'have guardians reject claims', ...onClaims });
  define('match', {
    summary: 'have guardians match backups without a sentence to approved claims, and confirm heirs',
    options: {
      ...CHOICE_OPTIONS,
      '--contact <contact>': 'match only on this number or address, which leaves the seed in doubt',
      '--lost-at <ms>': 'when she lost her phone, in milliseconds since 1970 (default: now)',
    },
    fields: { ...choiceFields, contact: z.string().optional(), lostAt: timeField },
    input: choiceOf,
  });
  define('skip', {
    summary: "move the guardians' time ahead",
    options: { '--seconds <seconds>': 'by how much' },
    fields: { seconds: wholeNumber(0, MAX_SKIP_MS / 1000) },
    input: ({ seconds }) => seconds * 1000,
  });
  define('skipWait', { summary: "move the guardians' time to just after the last running wait" });
  define('stopGuardian', { summary: 'stop a guardian', ...onGuardian });
  define('startGuardian', { summary: 'start a stopped guardian with its data', ...onGuardian });
  define('reportDeath', {
    summary: 'tell a guardian that a person has died',
    options: { '--identity-file <file>': 'JSON with surname, givenNames and dateOfBirth (- for stdin)' },
    fields: { identityFile: z.string().optional() },
    input: ({ identityFile }, terminal) => readStoredIdentity(identityFile, terminal, 'the deceased'),
  });
  define('reportStolen', {
    summary: "have guardians override the key of the owner's former device, for approved claims",
    options: { ...CHOICE_OPTIONS, '--since <ms>': 'when it was stolen, in milliseconds since 1970 (default: now)' },
    fields: { ...choiceFields, since: timeField },
    input: choiceOf,
  });
  define('windDown', { summary: 'have the guardians declare that they are closing their federation' });
  define('saveCopies', { summary: 'have every guardian write a share file' });
  define('restoreCopies', { summary: 'restore every guardian from those files, as after a fire' });
  define('restartWaits', { summary: 'have restored guardians restart all waits' });
  define('close', { summary: 'stop the trial and erase its folder' });
}
