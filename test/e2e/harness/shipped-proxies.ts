/** Runs nginx and Caddy with the files of deploy/, moved to loopback ports and a local certificate. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { ROOT } from '#scripts/processes.mjs';
import type { CertificateFiles } from '../../faults/self-signed.js';
import { ignoreCodes, waitFor } from './wait.js';

const shipped = (name: string): string => readFileSync(join(ROOT, 'deploy', name), 'utf8');

/** No admin API, and nothing that contacts a certificate authority or listens on another port. */
const CADDY_OPTIONS = ['admin off', 'auto_https off', 'ocsp_stapling off', 'servers {\nprotocols h1 h2\n}'];

export class ShippedProxy {
  #process: ChildProcess | null = null;
  #errors = '';

  private constructor(
    /** Holds its configuration and temporary files. It is also nginx's web root. */
    readonly folder: string,
    private readonly tls: CertificateFiles,
    private readonly ports: { readonly http: number; readonly https: number; readonly node: number },
  ) {}

  /** @param node - The port to forward to. */
  static async prepare(folder: string, tls: CertificateFiles, node: number): Promise<ShippedProxy> {
    mkdirSync(folder);
    return new ShippedProxy(folder, tls, { http: await findFreePort(), https: await findFreePort(), node });
  }

  get url(): string {
    return `https://127.0.0.1:${this.ports.https}`;
  }

  get httpUrl(): string {
    return `http://127.0.0.1:${this.ports.http}`;
  }

  /** Starts nginx with a file of deploy/, or reloads it if it runs. */
  async nginx(name = 'nginx.conf'): Promise<void> {
    const site = shipped(name)
      .replaceAll(/^ *listen \[::\].*$/gm, '')
      .replace('listen 80', `listen 127.0.0.1:${this.ports.http}`)
      .replace('listen 443', `listen 127.0.0.1:${this.ports.https}`)
      .replace('127.0.0.1:8420;', `127.0.0.1:${this.ports.node};`)
      .replace('/var/www/html;', `${this.folder};`)
      .replace(/\S+\/fullchain\.pem/, this.tls.cert)
      .replace(/\S+\/privkey\.pem/, this.tls.key);
    const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((each) => `${each}_temp_path ${each};`);
    // As root, the workers would otherwise run as a user who cannot enter the folder.
    const user = process.getuid?.() === 0 ? 'user root;' : '';
    const file = join(this.folder, 'nginx.conf');
    const main = `${user} daemon off; pid nginx.pid; events {} http { access_log off; ${paths.join(' ')}\n${site}}\n`;
    writeFileSync(file, main);
    if (this.#process === null) this.#spawn('nginx', '-e', 'stderr', '-p', this.folder, '-c', file);
    else this.#process.kill('SIGHUP');
    await this.#untilListening(site.includes(' ssl;') ? this.ports.https : this.ports.http);
  }

  /** Starts Caddy with the portal's site. The tests of the Debian package run both sites. */
  async caddy(): Promise<void> {
    const site = shipped('Caddyfile')
      .replace(/^admin\..*?^\}/ms, '')
      .replace(':8420', `:${this.ports.node}`)
      .replace(/^\{\$WARDKEEP_DOMAIN.*/m, `${this.url} {\nbind 127.0.0.1\ntls ${this.tls.cert} ${this.tls.key}`);
    const file = join(this.folder, 'Caddyfile');
    writeFileSync(file, `{\n${CADDY_OPTIONS.join('\n')}\n}\n${site}`);
    this.#spawn('caddy', 'run', '--config', file);
    await this.#untilListening(this.ports.https);
  }

  async stop(): Promise<void> {
    const child = this.#process;
    if (child === null || child.exitCode !== null) return;
    const ended = once(child, 'exit');
    child.kill('SIGTERM');
    await ended;
  }

  #spawn(program: string, ...args: readonly string[]): void {
    const env = { PATH: process.env.PATH, HOME: this.folder };
    this.#process = spawn(program, args, { cwd: this.folder, env, stdio: ['ignore', 'ignore', 'pipe'] });
    this.#process.stderr?.on('data', (chunk: Buffer) => (this.#errors += chunk.toString()));
  }

  async #untilListening(port: number): Promise<void> {
    const state = await waitFor('the proxy to listen', async () => {
      if (this.#process?.exitCode !== null) return 'ended';
      const socket = connect(port, '127.0.0.1');
      const connected = await once(socket, 'connect').catch(ignoreCodes('ECONNREFUSED'));
      socket.destroy();
      return connected && 'listening';
    });
    if (state === 'ended') throw new Error(`the proxy ended: ${this.#errors}`);
  }
}
