// The mail server and the web server at which a frozen node's notifications arrive.
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import { text } from 'node:stream/consumers';
import { SMTPServer } from 'smtp-server';
import { CONNECTION_LOST, ignoreCodes } from '../e2e/harness/wait.js';

/** Accepts and records every mail of a sender who signs in, and every request. */
export class ChannelServers {
  /** `login` is the user and the password, joined by a colon. */
  readonly mails: { login: unknown; from: unknown; to: string[]; text: string }[] = [];
  readonly requests: { path: string; headers: IncomingHttpHeaders; body: string }[] = [];

  readonly #smtp = new SMTPServer({
    disabledCommands: ['STARTTLS'],
    allowInsecureAuth: true,
    closeTimeout: 100,
    onAuth: ({ username = '', password = '' }, _session, done) => done(null, { user: `${username}:${password}` }),
    onData: (stream, { user, envelope: { mailFrom, rcptTo } }, done) => {
      const envelope = { login: user, from: mailFrom && mailFrom.address, to: rcptTo.map(({ address }) => address) };
      text(stream).then((content) => {
        this.mails.push({ ...envelope, text: content });
        done();
      }, done);
    },
  });

  readonly #http = createServer((request, response) => {
    let body = '';
    request.setEncoding('utf8').on('data', (piece: string) => (body += piece));
    request.on('end', () => {
      this.requests.push({ path: request.url ?? '', headers: request.headers, body });
      response.writeHead(200, { 'content-type': 'application/json' }).end('{}');
    });
  });

  /** Listens on the loopback address. */
  static async start({ smtpPort, httpPort }: { smtpPort: number; httpPort: number }): Promise<ChannelServers> {
    const servers = new ChannelServers();
    // A node that stops resets its connections.
    servers.#smtp.on('error', ignoreCodes(...CONNECTION_LOST));
    await once(servers.#smtp.listen(smtpPort, '127.0.0.1'), 'listening');
    await once(servers.#http.listen(httpPort, '127.0.0.1'), 'listening');
    return servers;
  }

  async close(): Promise<void> {
    this.#http.close().closeAllConnections();
    await new Promise<void>((resolve) => this.#smtp.close(resolve));
  }
}
