import { copyFileSync, cpSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import { type Request, type Response, serve } from './http.js';
import { allowLies, type Lie } from './misreport.js';
import type { Mail, Network } from './network.js';
import * as product from './product.js';

/** What the machines of one life share. */
export interface Site {
  readonly folder: string;
  /** A migrated, empty database. */
  readonly template: string;
  readonly network: Network;
  /** Gets the nodes' log lines; null turns their logs off. */
  readonly log: ((line: string) => void) | null;
}

/** An error response to an operator. */
export class OperatorError extends Error {
  constructor(
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}

interface RunningNode {
  readonly app: { get(token: unknown, options: { strict: false }): Response['body'] };
  stop(): Promise<void>;
}

/** One guardian: a real node with its own folder and database, and the operator at its console. */
export class Guardian {
  readonly url: string;
  lie: Lie | null = null;
  /** When it joined or was last restored. */
  heldSince = Date.now();
  wasRestored = false;
  /** By how many milliseconds its wall clock is ahead. */
  clockOffset = 0;
  /** Whether a partition keeps peers and devices from its running node. */
  isCutOff = false;
  downSince: number | null = null;
  /** Its newest share file of the current epoch. */
  shareFile: { readonly path: string; readonly at: number } | null = null;
  #machine = 0;
  #node: RunningNode | null = null;

  constructor(
    readonly name: string,
    private readonly site: Site,
  ) {
    this.url = `https://${name.toLowerCase()}.invalid`;
    site.network.hosts.set(this.url, this);
  }

  get isUp(): boolean {
    return this.#node !== null && !this.isCutOff;
  }

  get #folder(): string {
    return join(this.site.folder, `${this.name}-${this.#machine}`);
  }

  get #nodeFile(): object {
    const listener = { host: '127.0.0.1', port: 0 };
    // All simulated people connect from loopback, which a node with a public URL counts as one client.
    const crowd = { perMinute: 2000, burst: 2000 };
    const rateLimits = { claim: crowd, 'claim-place': crowd, 'claim-network': crowd };
    return { name: this.name, publicUrl: this.url, public: listener, admin: listener, freeBytesFloor: 0, rateLimits };
  }

  /** A provider of its application. */
  get(token: unknown): Response['body'] {
    return this.#node!.app.get(token, { strict: false });
  }

  async install(): Promise<void> {
    mkdirSync(this.#folder, { mode: 0o700 });
    copyFileSync(this.site.template, join(this.#folder, 'guardian.db'));
    await product.initNode({ folder: this.#folder, file: this.#nodeFile });
    await this.start();
    const settings = { host: 'mail.invalid', port: 465, security: 'tls', user: '', from: 'guardian@example.org' };
    await this.operate('PUT', '/mail', { settings });
  }

  async rememberCopies(): Promise<void> {
    const had = JSON.stringify({ guardians: [], isEnough: true });
    await this.get(product.Database).write((tx: unknown) => product.SettingsRepository.saveIn(tx, 'had-copies', had));
  }

  async start(): Promise<void> {
    const { network, log } = this.site;
    const write = (line: Buffer, _: unknown, done: () => void): void => {
      log?.(`${this.name} ${line.toString().trimEnd()}`);
      done();
    };
    // No web app is built there, so peers have no portal to download.
    const config = await product.loadConfig({ folder: this.#folder, portalApp: `${this.#folder}-portal` });
    const logger = product.createLog(log === null ? 'silent' : 'info', new Writable({ write }));
    this.#node = await product.startNode(config, { log: logger });
    allowLies(this);
    this.get(product.Clock).now = () => Date.now() + this.clockOffset;
    this.get(product.PeerTransport).send = (request: Request & { url: string }) => network.sendToPeer(this, request);
    this.get(product.SmtpClient).send = async (_: unknown, { to, subject, text }: Mail) => {
      if (network.fullMailboxes.has(to.split('.')[0]!))
        throw Object.assign(new Error('mailbox full'), { command: 'RCPT TO', response: '452 4.2.2 Mailbox full' });
      network.mail.push({ from: this.name, to, subject, text, at: Date.now(), isCutOff: this.isCutOff });
    };
  }

  async stop(): Promise<void> {
    const node = this.#node;
    this.#node = null;
    this.isCutOff = false;
    product.handlers.delete(this.#folder);
    await node?.stop();
  }

  /** Leaves the files as they are at this instant, as `kill -9` does. What the node writes while it stops goes to a discarded folder. */
  async kill(): Promise<void> {
    const folder = this.#folder;
    const image = join(this.site.folder, `${this.name}-${this.#machine + 1}`);
    cpSync(folder, image, { recursive: true, filter: (path) => !/-shm$|node\.lock/.test(path) });
    await this.discard();
  }

  /** Stops the node and destroys its machine. */
  async discard(): Promise<void> {
    await this.stop();
    if (existsSync(this.#folder)) rmSync(this.#folder, { recursive: true });
    this.#machine += 1;
  }

  async saveShareFile(): Promise<void> {
    const path = join(this.site.folder, `${this.name}-${Date.now()}.wkshare`);
    await product.backUpNode(await product.loadConfig({ folder: this.#folder }), path, null);
    if (this.shareFile !== null) rmSync(this.shareFile.path);
    this.shareFile = { path, at: Date.now() };
  }

  /** Restores its share file on an empty machine. */
  async restore(): Promise<void> {
    await this.discard();
    const request = { options: { folder: this.#folder }, file: this.shareFile!.path, node: this.#nodeFile };
    await product.restoreNode({ ...request, passphrase: null, replace: null, isCheck: false });
    this.heldSince = Date.now();
    this.wasRestored = true;
    await this.start();
  }

  /** @returns null if the node is down, or goes down before it has responded */
  async serve(listener: 'public' | 'console', request: Request): Promise<Response | null> {
    const node = this.#node;
    if (node === null) return null;
    const response = await serve(product.handlers.get(this.#folder)!, listener, request);
    return this.#node === node ? response : null;
  }

  /** Calls an admin route at the console. */
  async operate(method: string, path: string, content?: unknown): Promise<Response['body']> {
    const body = content === undefined ? undefined : encodeBodyWhole(content);
    const response = await this.serve('console', { method, path: `/admin/v1${path}`, body });
    if (response !== null && response.status < 300) return response.body;
    const { code, detail } = response?.body ?? { code: 'DOWN', detail: 'the node is down' };
    const route = path.replaceAll(/[\w-]{43}/g, ':id');
    throw new OperatorError(code, `${this.name} responds to ${method} ${route} with ${code}: ${detail}`);
  }
}
