import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';
import type { GuardianNode } from '../harness/index.js';

/** The command as it is installed. */
export const WARDKEEP = join(ROOT, 'apps/cli/dist/bundle/wardkeep.js');
/** The compiled module behind it. Calling that saves starting Node.js for every command. */
const PROGRAM = pathToFileURL(join(ROOT, 'apps/cli/dist/program.js')).href;

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- every command prints an object of its own, and tests say what they expect
export type Json = any;

/** What a command did. */
export interface CommandResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The one JSON object on standard output. */
  readonly json: Json;
}

/**
 * Runs `wardkeep … --json`.
 *
 * @param input - what lies on standard input
 * @param untilInterrupt - Ctrl-C is pressed when its promise resolves
 */
export async function wardkeep(
  args: readonly string[],
  input = '',
  untilInterrupt?: () => Promise<unknown>,
): Promise<CommandResult> {
  const result = await wardkeepText([...args, '--json'], input, untilInterrupt);
  const lines = result.stdout.trim().split('\n');
  if (lines.length !== 1) throw new Error(`not one line on standard output: ${result.stdout}\n${result.stderr}`);
  return { ...result, json: JSON.parse(result.stdout) };
}

/**
 * Runs `wardkeep` as it is typed, in this process. A command that is to be interrupted gets a process of its own.
 *
 * @param input - what lies on standard input
 * @param untilInterrupt - Ctrl-C is pressed when its promise resolves
 */
export async function wardkeepText(
  args: readonly string[],
  input = '',
  untilInterrupt?: () => Promise<unknown>,
): Promise<CommandResult> {
  if (untilInterrupt !== undefined) return wardkeepProcess(args, input, untilInterrupt);
  const { runCli } = await import(PROGRAM);
  const { terminal, output } = recordingTerminal(input);
  const code: number = await runCli(args, terminal, new AbortController().signal);
  return { code, ...output, json: null };
}

/** Runs `wardkeep` for a person who by default leaves every question unanswered. Returns standard error, with the questions. */
export async function wardkeepPrompts(
  args: readonly string[],
  answer?: (question: string) => Promise<string>,
): Promise<string> {
  const { runCli } = await import(PROGRAM);
  const { terminal, output } = recordingTerminal();
  const ask = (question: string) => {
    terminal.err(question);
    return answer?.(question) ?? terminal.ask();
  };
  await runCli(args, { ...terminal, isInteractive: true, ask, askHidden: ask }, new AbortController().signal);
  return output.stderr;
}

/** Runs `wardkeep` for a person who gives these answers, in order. */
export async function wardkeepAnswering(args: readonly string[], answers: readonly string[]): Promise<CommandResult> {
  const { runCli } = await import(PROGRAM);
  const { terminal, output } = recordingTerminal();
  const left = [...answers];
  const ask = async () => left.shift() ?? terminal.ask();
  const code = await runCli(args, { ...terminal, isInteractive: true, ask }, new AbortController().signal);
  return { code, ...output, json: null };
}

/** A non-interactive terminal for `runCli`, with `input` on standard input. */
export function recordingTerminal(input = '') {
  const output = { stdout: '', stderr: '' };
  const unattended = () => Promise.reject(new Error('nobody can be asked'));
  const terminal = {
    out: (text: string) => void (output.stdout += text),
    err: (text: string) => void (output.stderr += text),
    isInteractive: false,
    showsProgress: false,
    readStandardInput: readOnce(input),
    ask: unattended,
    askHidden: unattended,
  };
  return { terminal, output };
}

/** Like a pipe, it is empty after the first read. */
function readOnce(input: string): () => Promise<Buffer> {
  const unread = [input];
  return async () => Buffer.from(unread.pop() ?? '');
}

/** Runs the bundled `wardkeep` in a process of its own; the parameters are those of {@link wardkeepText}. */
export async function wardkeepProcess(
  args: readonly string[],
  input = '',
  untilInterrupt?: () => Promise<unknown>,
): Promise<CommandResult> {
  const child = spawn(process.execPath, [WARDKEEP, ...args], { stdio: 'pipe' });
  const said = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (said.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (said.stderr += text));
  child.stdin.on('error', () => undefined);
  child.stdin.end(input);
  const interrupted = untilInterrupt?.().finally(() => child.kill('SIGINT'));
  const [[code]] = await Promise.all([once(child, 'close') as Promise<[number | null]>, interrupted]);
  return { code, ...said, json: null };
}

/**
 * Runs a command that must succeed.
 *
 * @returns what it printed
 * @throws Error with what the command said
 */
export async function mustSucceed(...args: readonly string[]): Promise<Json> {
  const { code, json, stderr } = await wardkeep(args);
  if (code === 0) return json;
  throw new Error(
    `wardkeep ${args.slice(0, 2).join(' ')} failed with ${String(code)}: ${JSON.stringify(json)} ${stderr}`,
  );
}

/** A program that stays up until it is stopped. */
export interface Background {
  /** The JSON object that it printed when it was up. */
  readonly json: Json;
  readonly pid: number | undefined;
  /** Resolves to its exit code. */
  readonly ended: Promise<number | null>;
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

/**
 * Starts a program that prints one JSON object when it is up.
 *
 * @param script - its path, from the top of this checkout
 */
export async function background(script: string, args: readonly string[]): Promise<Background> {
  const child = spawn(process.execPath, [resolve(ROOT, script), ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
  let errors = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
  const ended = once(child, 'close') as Promise<[number | null]>;
  const first = once(createInterface({ input: child.stdout }), 'line') as Promise<[string]>;
  const line = await Promise.race([first.then(([text]) => text), ended.then(() => null)]);
  if (line === null) throw new Error(`${script} ended: ${errors}`);
  return {
    json: JSON.parse(line),
    pid: child.pid,
    ended: ended.then(([code]) => code),
    stop: (signal = 'SIGTERM') => stop(child, ended, signal),
  };
}

async function stop(child: ChildProcess, ended: Promise<[number | null]>, signal: NodeJS.Signals) {
  child.kill(signal);
  return (await ended)[0];
}

/**
 * Makes a share file of a guardian, and of that what another machine would go on with.
 *
 * @param to - a folder that does not exist
 */
export async function restoreElsewhere({ folder, url, plan }: GuardianNode, to: string): Promise<void> {
  const share = `${to}.share`;
  const ports = ['--public-port', String(plan.publicPort), '--admin-port', String(plan.adminPort)];
  await mustSucceed('guardian', 'backup', '--dir', folder, '--out', share, '--unencrypted');
  await mustSucceed('guardian', 'restore', share, '--dir', to, '--url', url, ...ports, '--unencrypted');
}
