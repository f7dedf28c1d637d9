/** A real ntfy server on loopback. It has no upstream, so it contacts nothing. */
import { findFreePort } from '@wardkeep/testing/free-ports';
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { ignoreCodes, waitFor, type World } from '../harness/index.js';

interface Published {
  readonly title: string;
  readonly message: string;
  readonly click: string;
  readonly priority: number;
}

export class NtfyServer {
  #process: ChildProcess | undefined;

  private constructor(
    readonly url: string,
    private readonly config: string,
  ) {}

  static async create(world: World): Promise<NtfyServer> {
    const address = `127.0.0.1:${String(await findFreePort())}`;
    const settings = {
      'listen-http': address,
      'cache-file': world.path('ntfy-cache.db'),
      'auth-file': world.path('ntfy-users.db'),
      'visitor-request-limit-exempt-hosts': '127.0.0.1',
    };
    writeFileSync(world.path('ntfy.yml'), JSON.stringify(settings));
    const server = new NtfyServer(`http://${address}`, world.path('ntfy.yml'));
    await server.start();
    return server;
  }

  /** Replaces the machine's own configuration. */
  get #env(): NodeJS.ProcessEnv {
    return { PATH: process.env.PATH, NTFY_CONFIG_FILE: this.config, NTFY_PASSWORD: 'password of the test user' };
  }

  async start(): Promise<void> {
    this.#process = spawn('ntfy', ['serve'], { env: this.#env, stdio: 'ignore' });
    await waitFor('ntfy', async () => (await fetch(`${this.url}/v1/health`).catch(ignoreCodes('ECONNREFUSED')))?.ok);
  }

  /** @returns The token that is needed from now on to publish to the topic. */
  protect(topic: string): string {
    const run = (...args: string[]): string => execFileSync('ntfy', args, { env: this.#env, encoding: 'utf8' });
    run('user', 'add', '--role=admin', 'node');
    run('access', 'everyone', topic, 'read-only');
    return /tk_\w+/.exec(run('token', 'add', 'node'))?.[0] ?? '';
  }

  /** What a subscriber to the topic has got. */
  async read(topic: string): Promise<Published[]> {
    const lines = await (await fetch(`${this.url}/${topic}/json?poll=1`)).text();
    return (lines.match(/.+/g) ?? []).map((line) => JSON.parse(line) as Published);
  }

  /** Waits for a message whose title contains some words. */
  until(topic: string, words: string): Promise<Published> {
    return waitFor(words, async () => (await this.read(topic)).find(({ title }) => title.includes(words)));
  }

  async stop(): Promise<void> {
    if (this.#process?.kill('SIGKILL') === true) await once(this.#process, 'exit');
  }
}
