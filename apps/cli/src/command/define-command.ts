import { toAsciiDigits } from '@wardkeep/protocol/internal';
import { type Command, Option } from 'commander';
import * as z from 'zod';
import type { Terminal } from '../terminal/terminal.js';
import { CliError } from './cli-error.js';
import { EXIT_HELP } from './exit-codes.js';

/** The result of a command, in both output formats. */
export interface CommandOutcome {
  /** Fields of the `--json` output, besides `ok`. */
  readonly json: Readonly<Record<string, unknown>>;
  /** Human-readable lines, including the next step. */
  readonly text: readonly string[];
}

/** Context shared by all commands. */
export interface Session {
  readonly terminal: Terminal;
  /** Aborted when the user interrupts. */
  readonly signal: AbortSignal;
  /** Prints the result. Called at most once. */
  report(outcome: CommandOutcome): void;
}

/** One invocation of a command. */
export interface Call<O> {
  readonly options: O;
  /** Positional arguments. */
  readonly args: readonly string[];
  readonly terminal: Terminal;
  readonly isJson: boolean;
  readonly signal: AbortSignal;
  /** Prints the result early, for commands that keep running, such as `guardian start`. */
  readonly report: (outcome: CommandOutcome) => void;
}

/** The outcome of a command whose findings can be a failure. With an error, it prints them all the same, and then throws. */
export function failingWith(
  call: Pick<Call<unknown>, 'report'>,
  { json, text }: CommandOutcome,
  error: CliError | null,
): CommandOutcome {
  if (error === null) return { json, text };
  call.report({ json: { ...json, ok: false, code: error.code, message: error.message }, text });
  throw error;
}

interface ActionSpec<O> {
  /** Additional help text. */
  readonly help?: string;
  /** Description of each option by its flags. The schema validates the values. */
  readonly options: Readonly<Record<string, string>>;
  /** Whether the arguments may include the options of another program. */
  readonly passesOptionsOn?: boolean;
  /** Parses the options under commander's names: `--secret-file` is `secretFile`. */
  readonly schema: z.ZodType<O>;
  /** Returns the result, or null if it has already called `report`. */
  readonly run: (call: Call<O>) => Promise<CommandOutcome | null>;
}

interface CommandSpec<O> extends ActionSpec<O> {
  /** Name and arguments, as in `show <claim>`. */
  readonly usage: string;
  /** Description of each argument in `usage`. */
  readonly args?: readonly string[];
  /** One line, lower case. */
  readonly summary: string;
}

const NOTES = new WeakMap<Command, string>();

/** The additional help text of a command, which commander does not expose. */
export const notesOf = (command: Command): string => NOTES.get(command) ?? '';

/** Adds a subcommand to a group. */
export function defineCommand<O>(parent: Command, session: Session, spec: CommandSpec<O>): void {
  const [name = '', ...placeholders] = spec.usage.split(' ');
  const command = parent.command(name).description(spec.summary);
  for (const [at, placeholder] of placeholders.entries()) command.argument(placeholder, spec.args?.[at]);
  defineAction(command, session, spec);
}

/** Gives a command its options and its action, adding `--json` and the list of exit codes. */
export function defineAction<O>(command: Command, session: Session, spec: ActionSpec<O>): void {
  for (const [flags, description] of Object.entries(spec.options)) command.addOption(new Option(flags, description));
  rejectRepeats(command);
  NOTES.set(command, spec.help ?? '');
  command.option('--json', 'print exactly one JSON object on standard output');
  command.addHelpText('after', ['', ...(spec.help === undefined ? [] : [spec.help, '']), EXIT_HELP].join('\n'));
  // An id may begin with a dash, so `requireArguments` checks for unknown options instead.
  command.allowUnknownOption().allowExcessArguments();
  command.action(async () => {
    const { json, ...rest } = command.opts();
    const expected = command.registeredArguments;
    if (spec.passesOptionsOn !== true)
      requireArguments(command.args, expected.at(-1)?.variadic ? Infinity : expected.length);
    const outcome = await spec.run({
      options: parseOptions(spec.schema, rest),
      args: command.args,
      terminal: session.terminal,
      isJson: json === true,
      signal: session.signal,
      report: (early) => session.report(early),
    });
    if (outcome !== null) session.report(outcome);
  });
}

/** Commander would keep the last value of a repeated option, and drop the others. */
function rejectRepeats(command: Command): void {
  const given = new Map<string, string>();
  for (const option of command.options.filter(({ required, variadic }) => required && !variadic)) {
    const name = option.name();
    command.on(`option:${name}`, (value: string) => {
      if ((given.get(name) ?? value) !== value) throw new CliError('USAGE', `--${name} takes one value: give it once`);
      given.set(name, value);
    });
  }
}

/** A base64url id of 16 or 32 bytes, or a prefix of one. */
const ID = /^(-[A-Za-z0-9_][A-Za-z0-9_-]{4,41}|[A-Za-z0-9_-]{22}|[A-Za-z0-9_-]{43})$/;

function requireArguments(args: readonly string[], max: number): void {
  const option = args.find((arg) => arg.length > 1 && arg.startsWith('-') && !ID.test(arg));
  if (option !== undefined) throw new CliError('USAGE', `unknown option ${option}: see --help`);
  if (args.length > max) throw new CliError('USAGE', `too many arguments: ${String(max)} expected, see --help`);
}

function parseOptions<O>(schema: z.ZodType<O>, raw: unknown): O {
  const parsed = schema.safeParse(raw);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const name = String(issue?.path[0] ?? '');
  const option = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  const isMissing = typeof raw === 'object' && raw !== null && !(name in raw);
  throw new CliError('USAGE', isMissing ? `${option} is required` : `${option} ${issue?.message ?? 'is invalid'}`);
}

/** Schema for an option with a fixed set of values. */
export function oneOf<const W extends readonly string[]>(words: W) {
  return z.enum(words, `must be one of ${words.join(', ')}`);
}

/** Schema for an integer option, bounds included. */
export function wholeNumber(low: number, high: number) {
  const message = `must be a whole number from ${String(low)} to ${String(high)}`;
  return z
    .string()
    .overwrite(toAsciiDigits)
    .regex(/^\d+$/, message)
    .transform(Number)
    .refine((value) => value >= low && value <= high, message);
}
