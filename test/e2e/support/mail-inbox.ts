/** An SMTP server on loopback for guardians in their own processes. */
import { GUARDIANS_PARAMETER, parseInvite } from '@wardkeep/protocol/internal';
import { tolerateResets } from '@wardkeep/testing';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { join } from 'node:path';
import { SMTPServer, type SMTPServerAddress } from 'smtp-server';
import { callConsole, type GuardianNode } from '../harness/index.js';

const WARNING = 'Wardkeep: Someone is trying to recover your backup';

/** The link to the app in a mail to an owner, an heir or a claimant. */
export function appLinkIn(text: string): string {
  const link = new RegExp(`http\\S+[?&]${GUARDIANS_PARAMETER}=\\w+`).exec(text)?.[0];
  if (link === undefined) throw new Error('the mail has no link to the app');
  return link;
}

/** The code with the guardians' addresses in a mail or its link. */
export const guardiansIn = (text: string): string => appLinkIn(text).split('=').at(-1)!;

/** A guardian names itself first in its links. */
export const isFrom = (node: GuardianNode, text: string): boolean =>
  parseInvite(guardiansIn(text)).guardianUrls[0] === node.url;

/** Collects the mail of guardians. */
export class MailInbox {
  /** Each message's envelope recipient and subject. */
  readonly mails: { readonly to: string; readonly subject: string }[] = [];
  /** A reply such as `554 5.7.1 Relay access denied` that every RCPT TO gets; null to accept mail. */
  rejection: string | null = null;
  readonly #texts: { readonly to: string; readonly text: string }[] = [];
  readonly #server = new SMTPServer({
    disabledCommands: ['STARTTLS'],
    authOptional: true,
    onRcptTo: (_address, _session, done) => {
      const reply = this.rejection;
      done(
        reply === null ? null : Object.assign(new Error(reply.slice(4)), { responseCode: Number(reply.slice(0, 3)) }),
      );
    },
    onData: (stream, { envelope }, done) => {
      const [{ address: to }] = envelope.rcptTo as [SMTPServerAddress];
      let text = '';
      stream.on('data', (chunk: Buffer) => (text += chunk.toString()));
      stream.on('end', () => {
        this.mails.push({ to, subject: /^Subject: (.*)$/m.exec(text)?.[1] ?? '' });
        // Quoted-printable breaks a long link, and escapes its equals signs.
        this.#texts.push({ to, text: text.replaceAll('=\r\n', '').replaceAll('=3D', '=') });
        done();
      });
    },
  });

  private constructor(readonly port: number) {
    tolerateResets(this.#server);
  }

  static async start(): Promise<MailInbox> {
    const inbox = new MailInbox(await findFreePort());
    await new Promise<void>((resolve) => inbox.#server.listen(inbox.port, '127.0.0.1', resolve));
    return inbox;
  }

  /** Makes this the mail server of a guardian. */
  async serve(node: GuardianNode): Promise<void> {
    const settings = { host: '127.0.0.1', port: this.port, security: 'none', user: '', from: 'guardian@example.org' };
    await callConsole(join(node.folder, 'node.sock'), 'PUT', '/admin/v1/mail', { settings });
  }

  /** Every message so far, with its headers. */
  get texts(): string[] {
    return this.#texts.map(({ text }) => text);
  }

  /** Forgets the messages so far. */
  clear(): void {
    this.mails.length = this.#texts.length = 0;
  }

  /** The recipients who were warned that a recovery claim is open, sorted. */
  warned(): string[] {
    const warnings = this.mails.filter(({ subject }) => subject === WARNING);
    return warnings.map(({ to }) => to).sort();
  }

  /** The texts in which one guardian warned a recipient that a recovery claim is open. */
  warningsFrom(node: GuardianNode, recipient: string): string[] {
    return this.#texts
      .filter(({ to, text }) => to === recipient && text.includes(WARNING) && isFrom(node, text))
      .map(({ text }) => text);
  }

  /** The texts with this subject that a recipient got. */
  textsTo(recipient: string, subject: string): string[] {
    const found = this.#texts.filter(({ to, text }) => to === recipient && text.includes(`Wardkeep: ${subject}`));
    return found.map(({ text }) => text);
  }

  close(): Promise<void> {
    return new Promise((resolve) => this.#server.close(resolve));
  }
}
