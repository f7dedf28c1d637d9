import { isIP } from 'node:net';
import { domainToASCII, domainToUnicode } from 'node:url';
import { Inject, Injectable } from '@nestjs/common';
import { parseMailSender } from '@wardkeep/protocol/internal';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { type MailSettings, MailSettingsRepository } from './mail-settings.repository.js';
import { describeFailure, isMailboxRejection, isSyntaxRejection } from './smtp-failure.js';

/** One message in plain text. */
export interface Mail {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** In angle brackets. Generated if omitted. */
  readonly messageId?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Parts of the message that must not appear in an error, each with its placeholder. */
  readonly hidden?: Readonly<Record<string, string>>;
}

/** Timeout for each step of the SMTP session. */
const TIMEOUT_MS = 15_000;
/** Shorter, because an operator is waiting. Some servers delay their greeting by six seconds. */
const VERIFY_TIMEOUT_MS = 10_000;

/** A message was not accepted. The error's text is safe to store and to show to operators. */
export class MailError extends Error {
  /** @param isFinal - Whether the recipient's mailbox does not exist, so that a retry is pointless. */
  constructor(
    message: string,
    readonly isFinal: boolean,
  ) {
    super(message);
  }
}

/** Submits mail to the configured SMTP server. */
@Injectable()
export class SmtpClient {
  constructor(
    @Inject(NodeConfig) private readonly config: { readonly file: Pick<NodeConfig['file'], 'publicUrl'> },
    private readonly settings: MailSettingsRepository,
  ) {}

  /** @throws MailError with the server's reply or the network error. */
  async send(settings: MailSettings, { hidden = {}, ...mail }: Mail, signal?: AbortSignal): Promise<void> {
    const { transport, secrets } = await this.#createTransport(settings, TIMEOUT_MS);
    const { from } = settings;
    try {
      // Given as objects, so that nodemailer does not read a name or an address as a list.
      const to = { name: '', address: mail.to };
      const headers = { ...mail.headers, 'Auto-Submitted': 'auto-generated' };
      await transport.sendMail({ ...mail, from: parseMailSender(from) ?? from, to, headers, signal });
    } catch (error) {
      // The cause is left out because its text is not redacted.
      const redacted = new Map([...secrets, ...spellingsOf(hidden)]);
      const failure = describeFailure(error, redacted);
      if (!needsSmtpUtf8(mail.to) || !isSyntaxRejection(error)) throw new MailError(failure, isMailboxRejection(error));
      throw new MailError(`${failure} (this address needs a mail server that supports SMTPUTF8)`, false);
    } finally {
      transport.close();
    }
  }

  /**
   * Connects, negotiates TLS and signs in as {@link send} does, but sends nothing.
   *
   * @throws MailError with the server's reply or the network error.
   */
  async verify(settings: MailSettings): Promise<void> {
    const { transport, secrets } = await this.#createTransport(settings, VERIFY_TIMEOUT_MS);
    try {
      await transport.verify();
    } catch (error) {
      throw new MailError(describeFailure(error, new Map(secrets)), false);
    } finally {
      transport.close();
    }
  }

  /** Also returns each form of the password with its placeholder. AUTH PLAIN and AUTH LOGIN send it in base64. */
  async #createTransport({ host, port, security, user, password }: MailSettings, timeoutMs: number) {
    // Loaded lazily, because most nodes send no mail.
    const { createTransport } = await import('nodemailer');
    const pass = password === null ? '' : this.settings.open(password);
    const transport = createTransport({
      host,
      name: greetingOf(this.config.file.publicUrl),
      port,
      secure: security === 'tls',
      requireTLS: security === 'starttls',
      ignoreTLS: security === 'none',
      tls: { minVersion: 'TLSv1.2' },
      ...(user === '' ? {} : { auth: { user, pass } }),
      connectionTimeout: timeoutMs,
      greetingTimeout: timeoutMs,
      socketTimeout: timeoutMs,
      disableFileAccess: true,
      disableUrlAccess: true,
    });
    const secrets = pass === '' ? [] : [base64(`\0${user}\0${pass}`), base64(pass), pass];
    return { transport, secrets: secrets.map((text) => [text, '[password]'] as const) };
  }
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** The name for EHLO: the node's public host, since servers distrust `[127.0.0.1]` (RFC 5321 §4.1.3, §4.1.4). */
export function greetingOf(publicUrl: string): string {
  const host = new URL(publicUrl).hostname.replaceAll(/^\[|\]$/g, '');
  if (isIP(host) === 0) return host;
  if (host === '::1' || host.startsWith('127.')) return 'localhost';
  return isIP(host) === 4 ? `[${host}]` : `[IPv6:${host}]`;
}

/** nodemailer converts a domain to ASCII, but a local part has no ASCII form (RFC 6531). */
const needsSmtpUtf8 = (address: string): boolean => /\P{ASCII}.*@/u.test(address);

/** A server may quote an address with its domain in either form. */
function spellingsOf(hidden: Readonly<Record<string, string>>): (readonly [string, string])[] {
  return Object.entries(hidden).flatMap(([text, placeholder]) => {
    const [, local, domain] = /^(.+)@([^@]+)$/.exec(text) ?? [];
    const others = domain === undefined ? [] : [domainToASCII(domain), domainToUnicode(domain)];
    return [text, ...others.map((each) => `${local ?? ''}@${each}`)].map((each) => [each, placeholder] as const);
  });
}
