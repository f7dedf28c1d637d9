// A real mail server on loopback, without TLS.
import { tolerateResets } from '@wardkeep/testing';
import { SMTPServer } from 'smtp-server';

/** A test mail server and the messages that it has received. */
export type MailServer = Awaited<ReturnType<typeof startMailServer>>;

/** The SMTP steps at which a test can make the server fail. */
export type SmtpStep = 'MAIL FROM' | 'RCPT TO' | 'DATA';

/**
 * @param password - The password that logins must present.
 * @param refused - A recipient address that is always rejected.
 */
export async function startMailServer(port: number, password: string, refused?: string) {
  const mails: string[] = [];
  const logins: string[] = [];
  /** The EHLO name and envelope of each message. */
  const envelopes: { greeting: string; from: string; to: string; isUtf8: boolean }[] = [];
  /** Replies such as `530 5.7.0 authentication required`, given instead of success until they are deleted. */
  const failures = new Map<SmtpStep, string>();
  const failureAt = (step: SmtpStep): Error | undefined => {
    const reply = failures.get(step);
    return reply === undefined ? undefined : errorOf(reply);
  };
  /** While `held` is a list, the reply to each message waits in it. */
  const replies: { held: (() => void)[] | null } = { held: null };
  /** The subjects of mail that a reader could unsubscribe from, other than the yearly one. */
  const wronglyListed: string[] = [];
  const server = new SMTPServer({
    disabledCommands: ['STARTTLS'],
    allowInsecureAuth: true,
    authOptional: true,
    onAuth: (login, _, done) => {
      logins.push(`${login.username ?? ''}:${login.password ?? ''}`);
      if (login.password === password) done(null, { user: login.username });
      else done(new Error('wrong password'));
    },
    onMailFrom: (_address, _session, done) => done(failureAt('MAIL FROM')),
    onRcptTo: ({ address }, _, done) =>
      done(address === refused ? errorOf(`550 5.1.1 <${address}>: nobody has this address`) : failureAt('RCPT TO')),
    onData: (stream, { hostNameAppearsAs: greeting, envelope: { mailFrom, rcptTo } }, done) => {
      if (mailFrom !== false) {
        const isUtf8 = mailFrom.args !== false && Object.hasOwn(mailFrom.args, 'SMTPUTF8');
        envelopes.push({ greeting, from: mailFrom.address, to: rcptTo.map(({ address }) => address).join(), isUtf8 });
      }
      let text = '';
      stream.on('data', (chunk: Buffer) => (text += chunk.toString()));
      stream.on('end', () => {
        if (isWronglyListed(text)) wronglyListed.push(/^Subject: (.*)$/m.exec(text)?.[1] ?? '');
        if (!failures.has('DATA')) mails.push(text);
        if (replies.held === null) done(failureAt('DATA'));
        else replies.held.push(() => done(failureAt('DATA')));
      });
    },
  });
  tolerateResets(server);
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  /** Fails the spec that sent such a mail, so that the rule is checked for every kind of mail that has a spec. */
  const stop = async () => {
    for (const reply of replies.held?.splice(0) ?? []) reply();
    await new Promise<void>((resolve) => server.close(() => resolve()));
    if (wronglyListed.length > 0)
      throw new Error(`only the yearly mail may have List- headers: ${wronglyListed.join()}`);
  };
  return { mails, logins, envelopes, failures, replies, stop };
}

function isWronglyListed(mail: string): boolean {
  const [head = ''] = mail.split('\r\n\r\n');
  return /^List-/im.test(head) && !mail.replaceAll('=\r\n', '').includes('/#/yearly-mail/');
}

const errorOf = (reply: string): Error =>
  Object.assign(new Error(reply.slice(4)), { responseCode: Number(reply.slice(0, 3)) });
