/** The native side of the example bridge: runs the portable build in another engine's process. */
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Agent, request, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { memoryStore, type DeviceStore } from '@wardkeep/client/internal';
import { argon2id, decodeBase64url, encodeBase64url, SecretBytes } from '@wardkeep/crypto/internal';
import { ROOT } from '#scripts/processes.mjs';
import { type Program, startShell } from './programs.js';

/** Whatever crosses the bridge. */
export type Json = ReturnType<typeof JSON.parse>;

function replacer(this: Json, key: string, value: unknown): unknown {
  const original: unknown = this[key];
  if (original instanceof SecretBytes) return { $secret: encodeBase64url(original.reveal()) };
  return original instanceof Uint8Array ? { $bytes: encodeBase64url(original) } : value;
}

function reviver(_key: string, value: Json): unknown {
  if (typeof value?.$secret === 'string') return SecretBytes.from(decodeBase64url(value.$secret));
  return typeof value?.$bytes === 'string' ? decodeBase64url(value.$bytes) : value;
}

/** A string literal in ASCII, because shells differ in how they decode their input. */
const literal = (text: string): string =>
  JSON.stringify(text).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

export class EmbeddedClient {
  /** The length of each turn of the engine's event loop, with its promise jobs. */
  readonly turnsMs: number[] = [];
  loadMs = 0;
  /** Tests may replace these. */
  readonly needs = {
    timer: ({ ms }: Json, signal: AbortSignal) => (ms > 0 ? setTimeout(ms, null, { signal }) : setImmediate(null)),
    argon2id: ({ password, salt, ...params }: Json) => argon2id(password, salt, params),
    http: (input: Json, signal: AbortSignal) => this.#http(input, signal),
    load: () => this.store.load(),
    save: ({ text }: Json) => this.store.save(text),
  };
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #agent = new Agent({ keepAlive: true });
  readonly #running = new Map<number, AbortController>();
  readonly #calls = new Map<number, (message: Json) => void>();
  #failure: Error | null = null;

  private constructor(
    program: Program,
    readonly store: DeviceStore,
  ) {
    const { engine, code } = program;
    this.#child = startShell(program);
    let output = '';
    this.#child.stderr.on('data', (chunk) => (output += chunk));
    for (const emitter of [this.#child, this.#child.stdin]) emitter.on('error', (error) => this.#fail(error));
    this.#child.on('close', () => this.#fail(new Error(`${engine} has ended: ${output}`)));
    createInterface(this.#child.stdout).on('line', (line) => {
      if (line.startsWith('@')) this.#onMessage(JSON.parse(line.slice(1), reviver));
      else output = `${output}\n${line}`.slice(-2000);
    });
    const prelude = readFileSync(join(ROOT, 'test/portable/in-engine/prelude.js'), 'utf8');
    this.#write(
      `globalThis.randomPool = '${randomBytes(90_000).toString('base64url')}'; (0, eval)(${literal(prelude)})`,
    );
    this.#turn(engine === 'Hermes' ? 'loadApp()' : `(0, eval)(${literal(code.toString())})`);
  }

  static async start(program: Program, store = memoryStore()): Promise<EmbeddedClient> {
    const client = new EmbeddedClient(program, store);
    await client.callPlain('utf8', '');
    client.loadMs = client.turnsMs.shift() ?? 0;
    return client;
  }

  /** Calls an operation, with the bridge's context as its first argument. */
  call(name: string, ...args: unknown[]): Promise<Json> {
    return this.#call({ call: name, args });
  }

  callPlain(name: string, ...args: unknown[]): Promise<Json> {
    return this.#call({ call: name, args, withContext: false });
  }

  /** Waits for the report of the current turn first. */
  async longestTurnMs(): Promise<number> {
    await this.callPlain('utf8', '');
    return Math.max(...this.turnsMs);
  }

  /** Kills the engine, as a phone's operating system would. */
  close(): void {
    this.#fail(new Error('the app was closed'));
  }

  #call(message: object): Promise<Json> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== null) throw this.#failure;
      const id = this.#calls.size;
      this.#calls.set(id, ({ result, error }) =>
        error === undefined ? resolve(result) : reject(Object.assign(new Error(error.message), error)),
      );
      this.#send({ id, ...message });
    });
  }

  #onMessage(message: Json): void {
    if (this.#failure !== null) return;
    if ('busyMs' in message) this.turnsMs.push(message.busyMs);
    else if ('crash' in message) this.#fail(new Error(message.crash));
    else if ('cancel' in message) this.#running.get(message.cancel)?.abort();
    else if ('need' in message) void this.#serve(message);
    else this.#calls.get(message.id)?.(message);
  }

  async #serve({ id, need, input }: Json): Promise<void> {
    const running = new AbortController();
    this.#running.set(id, running);
    const reply = await this.needs[need as keyof typeof this.needs](input, running.signal).then(
      (output) => ({ output }),
      (error: unknown) => ({ error: String(error) }),
    );
    this.#running.delete(id);
    if (!running.signal.aborted) this.#send({ id, ...reply });
  }

  async #http({ url, method, headers, body }: Json, signal: AbortSignal) {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(url, { method, headers, signal, agent: this.#agent }, resolve)
        .on('error', reject)
        .end(body ?? undefined);
    });
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  }

  #send(message: object): void {
    this.#turn(`receive(${literal(JSON.stringify(message, replacer))})`);
  }

  #turn(code: string): void {
    this.#write(`beginTurn(() => ${code})\nendTurn()`);
  }

  #write(code: string): void {
    this.#child.stdin.write(`${code}\n`);
  }

  #fail(error: Error): void {
    if (this.#failure !== null) return;
    this.#failure = error;
    const { pid, exitCode, signalCode } = this.#child;
    if (pid !== undefined && (exitCode ?? signalCode) === null) process.kill(-pid, 'SIGKILL');
    for (const running of this.#running.values()) running.abort();
    this.#agent.destroy();
    for (const settle of this.#calls.values()) settle({ error });
  }
}
