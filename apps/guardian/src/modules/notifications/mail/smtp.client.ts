import { isIP } from 'node:net';
import { domainToASCII, domainToUnicode } from 'node:url';
import { Inject, Injectable } from '@nestjs/common';
import { parseMailSender } from '@wardkeep/operator';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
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

/**
 * RFC 5321 §4.5.3.2 gives a server five minutes to greet, and ten to accept a message. A client that gives up earlier sends a
 * second copy of what the server may be delivering.
 */
const GREETING_TIMEOUT_MS = 5 * 60_000;
const REPLY_TIMEOUT_MS = 10 * 60_000;
/** The limit for a message that a person waits for. It ends before their request does. */
const ATTENDED_MS = 45_000;
/** Below that limit, so that a blocked port is reported as such. Nothing has been sent yet, so a retry is harmless. */
const CONNECTION_TIMEOUT_MS = 20_000;
/** An interrupted session may still end within this time, so that a restart does not repeat a message to a prompt server. */
const GRACE_MS = 2000;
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
  /** Interrupts each running session. */
  readonly #interrupts = new Set<() => void>();

  constructor(
    @Inject(NodeConfig) private readonly config: { readonly file: Pick<NodeConfig['file'], 'publicUrl'> },
    private readonly settings: MailSettingsRepository,
    taskRegistry: TaskRegistry,
  ) {
    taskRegistry.onShutdown('interrupt', () => this.#interruptAll());
    // A server that hangs must not keep messages from the one that replaces it.
    settings.onSaved(() => this.#interruptAll());
  }

  /**
   * @param signal - Of a delivery in the background, which waits as long as SMTP allows. Without it the limit is 45 seconds.
   * @throws MailError with the server's reply or the network error.
   */
  async send(settings: MailSettings, mail: Mail, signal?: AbortSignal): Promise<void> {
    const session = new AbortController();
    const timers: NodeJS.Timeout[] = [];
    const endAfter = (ms: number, reason: string): void => {
      timers.push(setTimeout(() => session.abort(new MailError(reason, false)), ms));
    };
    const interrupt = (): void => endAfter(GRACE_MS, 'interrupted while waiting for the mail server');
    if (signal === undefined) endAfter(ATTENDED_MS, `no reply within ${String(ATTENDED_MS / 1000)} seconds`);
    else if (signal.aborted) interrupt();
    signal?.addEventListener('abort', interrupt);
    this.#interrupts.add(interrupt);
    try {
      await this.#submit(settings, mail, session.signal);
    } finally {
      this.#interrupts.delete(interrupt);
      signal?.removeEventListener('abort', interrupt);
      for (const timer of timers) clearTimeout(timer);
    }
  }

  #interruptAll(): void {
    for (const interrupt of this.#interrupts) interrupt();
  }

  async #submit(settings: MailSettings, { hidden = {}, ...mail }: Mail, signal: AbortSignal): Promise<void> {
    const { transport, secrets } = await this.#createTransport(settings, REPLY_TIMEOUT_MS);
    const { from } = settings;
    try {
      // Given as objects, so that nodemailer does not read a name or an address as a list.
      const to = { name: '', address: mail.to };
      const headers = { ...mail.headers, 'Auto-Submitted': 'auto-generated' };
      await transport.sendMail({ ...mail, from: parseMailSender(from) ?? from, to, headers, signal });
    } catch (error) {
      signal.throwIfAborted();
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
      connectionTimeout: Math.min(timeoutMs, CONNECTION_TIMEOUT_MS),
      greetingTimeout: Math.min(timeoutMs, GREETING_TIMEOUT_MS),
      socketTimeout: timeoutMs,
      socketCloseTimeout: GRACE_MS,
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
