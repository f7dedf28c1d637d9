// Runs the programs of any built checkout, this one or an earlier release.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import type { Answer } from '../e2e/harness/node-console.js';
import { recordingTerminal } from '../e2e/support/wardkeep.js';

const COMMAND_TIMEOUT_MS = 180_000;

/** @returns Path of the guardian bundle of a built checkout. */
export const guardianOf = (checkout: string): string =>
  join(checkout, 'apps/guardian/dist/bundle/wardkeep-guardian.js');

/** @returns Path of a client program of the tested PostgreSQL server, whose folder may hold only links to the server's programs. */
export const postgresProgram = (name: string): string =>
  join(dirname(realpathSync(join(process.env.WARDKEEP_POSTGRES_BIN ?? '', 'initdb'))), name);

/** @returns An option that gives a node a working folder, so that a stored path below {@link WORKING_FOLDER} can move with a set. */
export const workingIn = (folder: string): string =>
  `--import=data:text/javascript,${encodeURIComponent(`process.chdir(${JSON.stringify(folder)})`)}`;

/** Linux resolves this absolute path to the working folder of the process. */
export const WORKING_FOLDER = '/proc/self/cwd';

/** @returns The address of the admin app of a node whose port the system chose. Browsers offer no passkeys on an IP address. */
export const adminUrlOf = (node: GuardianNode): string =>
  `http://localhost:${[...node.readLog().matchAll(/"admin":(\d+)/g)].at(-1)?.[1] ?? ''}`;

/** Secrets by label, in base64. */
export type Secrets = Readonly<Record<string, string>>;

/** Reads the files that `claim recover` or `emergency recover` reports. */
export const readSecrets = (written: readonly { label: string; file: string }[]): Secrets =>
  Object.fromEntries(written.map(({ label, file }) => [label, readFileSync(file, 'base64')]));

/** What the network loses of every call to a path. */
interface NetworkFault {
  readonly path: string;
  readonly lost: 'request' | 'response';
}

/** The `wardkeep` command of a checkout, run as a child process. */
export class Cli {
  #files = 0;

  /**
   * @param folder - Its home, and where its input and output files go.
   * @param environment - Added to that of this process.
   */
  constructor(
    protected readonly checkout: string,
    private readonly folder: string,
    private readonly environment: Readonly<Record<string, string>> = {},
  ) {
    mkdirSync(folder, { recursive: true });
  }

  /** @returns The JSON that the command prints, also when it fails. */
  async attempt(...args: readonly string[]): Promise<Answer> {
    return (await this.execute(args)).json;
  }

  /** @returns The JSON of a command that must succeed. */
  async run(...args: readonly string[]): Promise<Answer> {
    const { code, json } = await this.execute(args);
    if (code !== 0) throw new Error(`wardkeep ${args.slice(0, 2).join(' ')} failed: ${JSON.stringify(json)}`);
    return json;
  }

  /** @returns A path at which nothing exists. */
  newPath(): string {
    return join(this.folder, `file-${String(++this.#files)}`);
  }

  /** @returns A new file with this text, these bytes, or this value as JSON. */
  file(content: unknown): string {
    const path = this.newPath();
    const isRaw = typeof content === 'string' || content instanceof Uint8Array;
    writeFileSync(path, isRaw ? content : JSON.stringify(content), { mode: 0o600 });
    return path;
  }

  /** @returns The options of `enrol` and `renew` for these secrets. */
  secretOptions(secrets: Secrets): string[] {
    const files = Object.values(secrets).map((secret) => this.file(Buffer.from(secret, 'base64')));
    return ['--secret-file', ...files, '--label', ...Object.keys(secrets)];
  }

  /** Waits until the newest claim of a device can be released, and recovers its backup. */
  async recover(state: string, memorable: string, ...options: readonly string[]): Promise<Secrets> {
    await this.run('claim', 'status', '--wait', '--state', state);
    const files = ['--memorable-file', this.file(memorable), '--out', this.newPath()];
    return readSecrets((await this.run('claim', 'recover', '--state', state, ...files, ...options)).secrets);
  }

  /**
   * Calls a function of the checkout's client library in a child process, for the calls that have no command.
   *
   * @returns The result, or the error's `code` and `message`.
   */
  async callLibrary(state: string, call: string, input: unknown, fault?: NetworkFault): Promise<Answer> {
    const request = JSON.stringify({ checkout: this.checkout, state, call, input, fault });
    return (await this.#spawn(call, [join(ROOT, 'test/compatibility/wallet-app.mjs'), request])).json;
  }

  protected execute(args: readonly string[]): Promise<{ code: number | null; json: Answer }> {
    const program = join(this.checkout, 'apps/cli/dist/bundle/wardkeep.js');
    return this.#spawn(`wardkeep ${args.slice(0, 2).join(' ')}`, [program, ...args, '--json']);
  }

  async #spawn(name: string, args: readonly string[]): Promise<{ code: number | null; json: Answer }> {
    const home = { HOME: this.folder, XDG_STATE_HOME: this.folder, DATABASE_URL: undefined };
    const child = spawn(process.execPath, args, {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...home, ...this.environment },
      timeout: COMMAND_TIMEOUT_MS,
    });
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    if (stdout === '') throw new Error(`${name} printed nothing: ${stderr}`);
    return { code: child.exitCode, json: JSON.parse(stdout) };
  }
}

/** Calls the checkout's compiled CLI in this process, which saves a start per command. Commands must name their `--state`. */
export class InProcessCli extends Cli {
  protected override async execute(args: readonly string[]): Promise<{ code: number; json: Answer }> {
    const { runCli } = await import(pathToFileURL(join(this.checkout, 'apps/cli/dist/program.js')).href);
    const { terminal, output } = recordingTerminal();
    const code: number = await runCli([...args, '--json'], terminal, AbortSignal.timeout(COMMAND_TIMEOUT_MS));
    return { code, json: JSON.parse(output.stdout) };
  }
}
