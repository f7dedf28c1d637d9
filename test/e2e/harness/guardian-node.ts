import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { cp, mkdir, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';
import { isLinkCut } from '../../faults/is-link-cut.mjs';
import { rememberCopies } from './had-copies.js';
import { startInProcess, type InProcessNode } from './in-process.js';
import { callConsole, type Answer } from './node-console.js';
import { ignoreCodes, NODE_DOWN, waitFor } from './wait.js';

const MAIN = join(ROOT, 'apps/guardian/dist/bundle/wardkeep-guardian.js');
const PRELOADS = ['die-with-parent', 'clock-shift', 'partition', 'die-after'].map(
  (name) => `--import=${pathToFileURL(join(ROOT, 'test/faults', `${name}.mjs`)).href}`,
);
/** Parts of a data folder that belong to the running process, not to the data. */
const OF_THE_PROCESS = new Set(['node.sock', 'node.lock']);

/** A machine with more to do than it can is slow, and not broken. */
const START_MS = 60_000;

/** What a test node is made with. */
export interface NodePlan {
  readonly name: string;
  readonly folder: string;
  readonly logFile: string;
  /** Where it says that it answers; a proxy may stand there. */
  readonly url: string;
  readonly publicPort: number;
  readonly adminPort: number;
  readonly databaseUrl?: string | undefined;
  readonly logLevel?: string | undefined;
  /** Another process of the same guardian: its root key is used. */
  readonly rootKeyOf?: GuardianNode | undefined;
  /** PEM files with which it speaks TLS on its public listener. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  /** What its process finds in its environment besides. */
  readonly environment?: Readonly<Record<string, string>> | undefined;
  /** `--import` options for its process. */
  readonly preloads?: readonly string[] | undefined;
  /** Believes `X-Forwarded-For`, so that a test can call it from addresses of the internet. */
  readonly behindProxy?: boolean | undefined;
  /** Path of the guardian bundle to run, such as an earlier release's; this checkout's when left out. */
  readonly program?: string | undefined;
  /** A command that executes the rest of its arguments, such as `nsenter`. */
  readonly launcher?: readonly string[] | undefined;
  /** Runs it in the test's process, for tests that are about rules or pages and not about crashes. */
  readonly inProcess?: boolean | undefined;
}

const portsOf = (nodes: readonly GuardianNode[]): string => nodes.map(({ plan }) => String(plan.publicPort)).join(' ');

/** A guardian, in a process of its own unless its plan says otherwise. */
export class GuardianNode {
  #process: ChildProcess | null = null;
  #inProcess: InProcessNode | null = null;
  #clockShiftMs = 0;
  readonly #clockFile: string;
  readonly #dieFile: string;

  /** @param plan - what it is made with; {@link init} makes it */
  constructor(public plan: NodePlan) {
    this.#clockFile = `${plan.folder}.clock`;
    this.#dieFile = `${plan.folder}.die`;
  }

  get name(): string {
    return this.plan.name;
  }

  get url(): string {
    return this.plan.url;
  }

  get adminUrl(): string {
    return `http://127.0.0.1:${String(this.plan.adminPort)}`;
  }

  /** The node's own public listener, behind any proxy. */
  get directUrl(): string {
    return `${this.plan.tls === undefined ? 'http' : 'https'}://127.0.0.1:${String(this.plan.publicPort)}`;
  }

  get folder(): string {
    return this.plan.folder;
  }

  get isUp(): boolean {
    return this.#process !== null || this.#inProcess !== null;
  }

  /** Process id while it is up. */
  get pid(): number {
    const pid = this.#process?.pid;
    if (pid === undefined) throw new Error(`${this.name} has no process`);
    return pid;
  }

  /** Makes its folder, keys and database. */
  async init(): Promise<void> {
    const { name, folder, url, publicPort, adminPort, logLevel, rootKeyOf, tls, behindProxy } = this.plan;
    const ports = ['--public-port', String(publicPort), '--admin-port', String(adminPort)];
    const options = [
      '--dir',
      folder,
      '--name',
      name,
      '--url',
      url,
      '--contact',
      `call ${name}`,
      '--log-level',
      logLevel ?? 'info',
    ];
    const rootKey = rootKeyOf === undefined ? [] : ['--root-key', join(rootKeyOf.folder, 'root.key')];
    const encryption = tls === undefined ? [] : ['--tls-cert', tls.cert, '--tls-key', tls.key];
    const proxy = behindProxy === true ? ['--behind-proxy'] : [];
    const child = this.#spawn(['init', ...options, ...ports, ...rootKey, ...encryption, ...proxy]);
    const [code] = (await once(child, 'exit')) as [number | null];
    if (code !== 0) throw new Error(`init of ${name} failed: ${this.#tail()}`);
    await rememberCopies(this.plan);
  }

  /** Starts its process and waits until it answers. */
  async start(timeoutMs = START_MS): Promise<void> {
    if (this.isUp) throw new Error(`${this.name} is running already`);
    if (this.plan.inProcess === true) {
      this.#inProcess = await startInProcess(this.plan, {
        clockShiftMs: () => this.#clockShiftMs,
        isCutOffFrom: (port) => isLinkCut(this.#cutFile, String(this.plan.publicPort), port),
      });
      return;
    }
    const child = this.#spawn(['start', '--dir', this.folder, '--public-port', String(this.plan.publicPort)]);
    this.#process = child;
    let ended = false;
    child.once('exit', () => {
      ended = true;
      if (this.#process === child) this.#process = null;
    });
    const look = async (): Promise<Answer> => {
      if (ended) return 'ended';
      // The console is the last of its doors to open.
      return this.get('/health/live').catch(ignoreCodes(...NODE_DOWN));
    };
    const state = await waitFor(`${this.name} to answer`, look, timeoutMs);
    if (state === 'ended') throw new Error(`${this.name} ended while starting: ${this.#tail()}`);
  }

  /**
   * Ends its process at once, as a power cut would.
   *
   * @throws Error for an in-process node, which can only be stopped
   */
  async kill9(): Promise<void> {
    if (this.plan.inProcess === true) throw new Error(`${this.name} needs a process of its own to crash`);
    await this.#end('SIGKILL');
  }

  /** Asks its process to stop and waits for that. */
  async stop(): Promise<void> {
    await this.#end('SIGTERM');
  }

  /** Kills it and starts it again. */
  async restart(): Promise<void> {
    await this.kill9();
    await this.start();
  }

  /** Starts it again at another port, and has it announce that it answers there. */
  async moveTo(publicPort: number): Promise<void> {
    await this.stop();
    this.plan = { ...this.plan, publicPort, url: `http://127.0.0.1:${String(publicPort)}` };
    await this.start();
    await this.post('/admin/v1/federation/urls', { urls: [this.url] });
  }

  /** Lets its process stand still without ending it: connections are accepted, nothing is answered. */
  pause(): void {
    process.kill(this.pid, 'SIGSTOP');
  }

  /** Lets a paused process go on. */
  resume(): void {
    process.kill(this.pid, 'SIGCONT');
  }

  /** Waits until it acts: it has caught up with its peers, so it votes, counts guesses and releases. */
  async untilReady(timeoutMs?: number): Promise<void> {
    await waitFor(`${this.name} to be ready`, () => this.get('/health/ready').catch(ignoreCodes('unready')), timeoutMs);
  }

  /** Shifts its clock against the machine's, milliseconds; also while it runs. */
  shiftClock(ms: number): void {
    this.#clockShiftMs = ms;
    // Atomic: a node that reads a truncated file would fall back to the real time.
    writeFileSync(`${this.#clockFile}.next`, String(ms));
    renameSync(`${this.#clockFile}.next`, this.#clockFile);
  }

  /**
   * Has its process die, as in a power cut, once a unit is on disk that writes all these words. SQLite only.
   *
   * @param words - such as `reshare-freeze self`; null when it is to live
   */
  crashAfter(words: string | null): void {
    if (words === null) rmSync(this.#dieFile, { force: true });
    else writeFileSync(this.#dieFile, words);
  }

  /** Has its process cut some nodes off from all others, as {@link crashAfter} has it die. */
  partitionAfter(words: string, side: readonly GuardianNode[]): void {
    writeFileSync(this.#dieFile, `${words}\n${portsOf(side)}`);
  }

  /** Cuts some nodes of its world off from all others; null lets everybody reach everybody again. */
  partition(side: readonly GuardianNode[] | null): void {
    if (side === null) rmSync(this.#cutFile, { force: true });
    else writeFileSync(this.#cutFile, portsOf(side));
  }

  /** Whether any node of its world is cut off. */
  get isPartitioned(): boolean {
    return existsSync(this.#cutFile);
  }

  /** Where the nodes of its world find who is cut off; gone when nobody is. */
  get #cutFile(): string {
    return join(dirname(this.plan.folder), 'cut');
  }

  /** @returns what it answers over its console */
  get(path: string): Promise<Answer> {
    return callConsole(join(this.folder, 'node.sock'), 'GET', path);
  }

  /** @returns what it answers over its console */
  post(path: string, body?: unknown): Promise<Answer> {
    return callConsole(join(this.folder, 'node.sock'), 'POST', path, body);
  }

  /**
   * Copies its data folder; a running process stands still meanwhile, so the copy is what a power cut would leave.
   *
   * @param to - a folder that does not exist
   */
  async copyData(to: string): Promise<void> {
    if (this.isUp) this.pause();
    try {
      await cp(this.folder, to, {
        recursive: true,
        filter: (path) => !OF_THE_PROCESS.has(path.split('/').at(-1) ?? ''),
      });
    } finally {
      if (this.isUp) this.resume();
    }
  }

  /**
   * Puts a copy in the place of its data folder. The node must be down.
   *
   * @param from - what {@link copyData} made
   */
  async restoreData(from: string): Promise<void> {
    if (this.isUp) throw new Error(`${this.name} must be down`);
    await mkdir(this.folder, { recursive: true });
    for (const name of await readdir(this.folder)) await rm(join(this.folder, name), { recursive: true });
    await cp(from, this.folder, { recursive: true });
  }

  /** @returns everything it has logged */
  readLog(): string {
    return readFileSync(this.plan.logFile, 'utf8');
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    await this.#inProcess?.stop();
    this.#inProcess = null;
    const child = this.#process;
    if (child === null) return;
    const ended = once(child, 'exit');
    child.kill(signal);
    await ended;
  }

  #spawn(args: string[]): ChildProcess {
    const log = openSync(this.plan.logFile, 'a', 0o600);
    try {
      const [program, ...prefix] = [...(this.plan.launcher ?? []), process.execPath];
      return spawn(program, [...prefix, this.plan.program ?? MAIN, ...args], {
        stdio: ['ignore', log, log],
        env: this.#environment(),
      });
    } finally {
      closeSync(log);
    }
  }

  #environment(): NodeJS.ProcessEnv {
    const { PATH, HOME, TMPDIR, SSL_CERT_DIR, WARDKEEP_REACHED_CODES, WARDKEEP_PORTAL_APP } = process.env;
    // What the run of the tests loads into every process comes first.
    const NODE_OPTIONS = [process.env.NODE_OPTIONS ?? '', ...PRELOADS, ...(this.plan.preloads ?? [])].join(' ');
    const { databaseUrl: DATABASE_URL, environment } = this.plan;
    const WARDKEEP_TEST_CLOCK_FILE = this.#clockFile;
    const WARDKEEP_TEST_DIE_FILE = this.#dieFile;
    const WARDKEEP_TEST_CUT_FILE = this.#cutFile;
    const faults = { WARDKEEP_TEST_CLOCK_FILE, WARDKEEP_TEST_DIE_FILE, WARDKEEP_TEST_CUT_FILE };
    const ofTests = { NODE_OPTIONS, ...faults, WARDKEEP_REACHED_CODES, WARDKEEP_PORTAL_APP };
    return { PATH, HOME, TMPDIR, SSL_CERT_DIR, DATABASE_URL, ...ofTests, ...environment };
  }

  #tail(): string {
    return this.readLog().trim().split('\n').slice(-5).join('\n');
  }
}
