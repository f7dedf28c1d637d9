import { findFreePort } from '@wardkeep/testing/free-ports';
import { buffer } from 'node:stream/consumers';
import { SMTPServer } from 'smtp-server';
import type { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';
import { formatMail, readMail } from './printed-mail.js';

/** Every guardian warns an owner, so copies that arrive within this time get one line each. */
const REPEAT_MS = 60_000;

type KeepMail = (mail: Parameters<typeof formatMail>[0]) => void;

/** An SMTP server on loopback that prints mail and delivers none. */
export class MailSink {
  readonly #printedAt = new Map<string, number>();
  readonly #server = new SMTPServer({
    disabledCommands: ['STARTTLS', 'AUTH'],
    disableReverseLookup: true,
    closeTimeout: 1,
    onData: (stream, { envelope }, done) => {
      const from = envelope.mailFrom === false ? '' : envelope.mailFrom.address;
      const to = envelope.rcptTo.map(({ address }) => address).join(', ');
      buffer(stream).then((raw) => done(this.#show(from, to, raw)), done);
    },
  });

  private constructor(
    private readonly port: number,
    private readonly print: (text: string) => void,
    private readonly keep?: KeepMail,
  ) {
    // A node that stops in the middle of a session resets its connection.
    this.#server.on('error', (error) => print(`mail sink: ${error.message}\n`));
  }

  /** @param keep - gets each mail, which is then not printed */
  static async start(print: (text: string) => void, keep?: KeepMail): Promise<MailSink> {
    const sink = new MailSink(await findFreePort(), print, keep);
    await new Promise<void>((resolve) => sink.#server.listen(sink.port, '127.0.0.1', resolve));
    return sink;
  }

  /** Makes this the mail server of a node, unless someone has configured another one there. */
  async serve(node: DevNode): Promise<void> {
    const from = `guardian@${node.mailDomain}`;
    const before = (await node.console.send('mail')).settings;
    if (before !== null && (before.from !== from || before.host !== '127.0.0.1')) return;
    const settings = { host: '127.0.0.1', port: this.port, security: 'none', user: '', from } as const;
    await node.console.send('setMail', { body: { settings } });
  }

  stop(): Promise<void> {
    return new Promise((resolve) => this.#server.close(resolve));
  }

  #show(from: string, to: string, raw: Buffer): null {
    const mail = readMail(raw);
    if (this.keep !== undefined) {
      this.keep({ ...mail, from, to });
      return null;
    }
    // Each guardian's operator has another domain, but a confirmation code or another person makes it a new mail.
    const key = `${to.replace(/@.*\.invalid$/, '')}\n${mail.subject}`;
    const isRepeat = performance.now() - (this.#printedAt.get(key) ?? -Infinity) < REPEAT_MS;
    if (!isRepeat) this.#printedAt.set(key, performance.now());
    this.print(formatMail({ ...mail, from, to }, isRepeat));
    return null;
  }
}
