import { NodeConsole } from '../node/node-console.js';
import { runNodeProgram, startNodeProgram, type NodeLaunch, type StartedNode } from '../node/guardian-program.js';
import { existsSync, readFileSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { codeOf } from '../input/file-error.js';

/** Options of a development node. */
export interface DevNodePlan {
  readonly name: string;
  readonly folder: string;
  readonly publicPort: number;
  readonly adminPort: number;
}

/** A local guardian node with its own process and folder. */
export class DevNode {
  readonly console: NodeConsole;
  /** Replaces the bundled program from the next start on. */
  launch?: NodeLaunch & { readonly onLog: (line: string) => void };
  #running: StartedNode | null = null;

  private constructor(readonly plan: DevNodePlan) {
    this.console = new NodeConsole(plan.folder);
  }

  /**
   * Creates a node, or reuses the one already in the folder.
   *
   * @param plan - name, folder and ports
   */
  static async make(plan: DevNodePlan): Promise<DevNode> {
    const file = join(plan.folder, 'node.json');
    if (existsSync(file)) return new DevNode({ ...plan, ...portsIn(file) });
    const node = new DevNode(plan);
    const contact = `call ${plan.name} (this is a development node)`;
    await runNodeProgram(['init', '--name', plan.name, '--contact', contact, ...node.placeOptions]);
    return node;
  }

  /** The options of `init` and `restore` that give a node this folder and these addresses. */
  get placeOptions(): string[] {
    const { folder, publicPort, adminPort } = this.plan;
    return ['--dir', folder, '--url', this.url, '--public-port', String(publicPort), '--admin-port', String(adminPort)];
  }

  get url(): string {
    return `http://127.0.0.1:${String(this.plan.publicPort)}`;
  }

  get adminUrl(): string {
    return `http://127.0.0.1:${String(this.plan.adminPort)}`;
  }

  /** A domain that cannot exist (RFC 2606). */
  get mailDomain(): string {
    return `${this.plan.name.toLowerCase().replaceAll(' ', '-')}.invalid`;
  }

  get isUp(): boolean {
    return this.#running !== null;
  }

  /** Starts the process, which logs to `node.log` in the node's folder. */
  async start(): Promise<void> {
    const log = join(this.plan.folder, 'node.log');
    let written = Promise.resolve();
    const onLog = (line: string): void => {
      this.launch?.onLog(line);
      // The folder may be removed before the last lines arrive.
      written = written.then(() => appendFile(log, `${line}\n`)).catch(ignoring('ENOENT'));
    };
    const never = new AbortController();
    const running = await startNodeProgram(['--dir', this.plan.folder], onLog, never.signal, this.launch);
    this.#running = running;
    void running.ended.then(() => {
      if (this.#running === running) this.#running = null;
    });
  }

  /**
   * Sends SIGTERM and waits for the process to exit.
   *
   * @param killAfterMs - when to send SIGKILL; never by default
   */
  async stop(killAfterMs?: number): Promise<void> {
    const running = this.#running;
    this.#running = null;
    if (running === null) return;
    sendSignal(running, 'SIGTERM');
    const timer = killAfterMs === undefined ? undefined : setTimeout(() => sendSignal(running, 'SIGKILL'), killAfterMs);
    await running.ended;
    clearTimeout(timer);
  }

  /** Sends SIGKILL. Synchronous, so that an exit handler can call it. */
  killNow(): void {
    if (this.#running !== null) sendSignal(this.#running, 'SIGKILL');
    this.#running = null;
  }
}

/** Rethrows an error with any other code. */
const ignoring = (code: string) => (error: unknown) => {
  if (codeOf(error) !== code) throw error;
};

function sendSignal({ pid }: StartedNode, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    // The process may have exited already.
    ignoring('ESRCH')(error);
  }
}

function portsIn(file: string): { publicPort: number; adminPort: number } {
  const node = JSON.parse(readFileSync(file, 'utf8')) as { public: { port: number }; admin: { port: number } };
  return { publicPort: node.public.port, adminPort: node.admin.port };
}
