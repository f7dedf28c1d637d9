import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { ignoreCodes, waitFor } from '../e2e/harness/wait.js';

/** A command that keeps running in a terminal, such as a watcher. */
export class RunningCommand {
  output = '';
  /** Resolves to the exit code, once no process of the command has its output open. */
  readonly ended: Promise<number | null>;
  readonly #child: ChildProcessWithoutNullStreams;
  #read = 0;
  #hasEnded = false;

  constructor([command, ...args]: readonly string[], cwd: string, env: NodeJS.ProcessEnv) {
    this.#child = spawn(command!, args, { cwd, env, detached: true });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream.setEncoding('utf8').on('data', (chunk: string) => (this.output += chunk));
    this.ended = once(this.#child, 'close').then(([code]) => {
      this.#hasEnded = true;
      return code as number | null;
    });
  }

  /** @returns the first match after the one that the previous call returned */
  async next(pattern: RegExp, timeoutMs = 100_000): Promise<string> {
    const find = () => {
      const found = pattern.exec(this.output.slice(this.#read));
      if (found === null && this.#hasEnded) throw new Error('the command has ended');
      return found;
    };
    const match = await waitFor('output', find, timeoutMs).catch((cause: unknown) => {
      throw new Error(`${String(pattern)} is not in:\n${this.output.slice(this.#read)}`, { cause });
    });
    this.#read += match.index + match[0].length;
    return match[0];
  }

  /** Presses Ctrl-C, unless the command has ended. */
  async interrupt(): Promise<void> {
    try {
      process.kill(-this.#child.pid!, 'SIGINT');
    } catch (error) {
      ignoreCodes('ESRCH')(error);
    }
    await this.ended;
  }
}
