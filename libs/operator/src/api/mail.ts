/** Admin API schemas for a node's outgoing mail. */
import * as z from 'zod';
import { mailAddressField, parseMailAddress, type ReadonlyView, timestampField } from '@wardkeep/protocol/internal';

/** SMTP transport security: implicit TLS, STARTTLS, or none (loopback only). */
export const MAIL_SECURITY = ['tls', 'starttls', 'none'] as const;

/** A quoted or plain display name, then an address in angle brackets (RFC 5322 §3.4). A plain name may have a comma. */
const ADDRESS_WITH_NAME = /^(?:"((?:[^"\\\p{Cc}]|\\\P{Cc})*)"\s*|([^<>"@\\\p{Cc}]*))<([^<>]+)>$/u;

/** Splits a sender such as `"Lovelace, Ada" <ada@example.org>`. Returns null unless it has exactly one address. */
export function parseMailSender(text: string): { readonly name: string; readonly address: string } | null {
  const [, quoted, plain = '', typed = text] = ADDRESS_WITH_NAME.exec(text.trim()) ?? [];
  const address = parseMailAddress(typed);
  return address === null ? null : { name: (quoted?.replaceAll(/\\(.)/gu, '$1') ?? plain).trim(), address };
}

const mailSender = z
  .string()
  .trim()
  .max(254, { abort: true })
  .refine((text) => parseMailSender(text) !== null, {
    error: 'must be an address, alone or as in Ada <ada@example.org>',
  });

const shape = {
  host: z.string().trim().min(1).max(253),
  port: z.int().min(1).max(65535),
  security: z.enum(MAIL_SECURITY),
  /** Empty if the server needs no authentication. */
  user: z.string().max(254),
  from: mailSender,
};

/** PUT /admin/v1/mail. Null turns mail off. An omitted `password` keeps the stored one. */
export const mailRequest = z.strictObject({
  settings: z.strictObject({ ...shape, password: z.string().max(1024).optional() }).nullable(),
});
export type MailRequest = z.infer<typeof mailRequest>;

/** Whether an error that a node reports says that the mail server refused the credentials, or demands some (RFC 4954 §6). */
export const isSignInRefusal = (error: string): boolean =>
  /^(?:mail server: )?(?:AUTH [\w-]+: 5\d\d|[A-Z ]+: 530\b(?!.*STARTTLS))/.test(error);

export const SIGN_IN_REMEDY =
  "Most providers need an app password instead of the account's own, and the full address as the username. Enter them on the admin app's Notifications page.";

/** Mail queues: notifications to owners and the people in their plans, mail to operators, and confirmation codes. */
export const MAIL_QUEUES = ['notices', 'operators', 'codes'] as const;
export type MailQueueName = (typeof MAIL_QUEUES)[number];

const backlog = {
  /** Number of queued messages. */
  waiting: z.int(),
  /** The last temporary failure, as reported by the server or the network. */
  lastError: z.string().nullable(),
};

const mailQueue = z.object({
  name: z.enum(MAIL_QUEUES),
  ...backlog,
  /** Number of messages dropped because the recipient's mailbox does not exist. */
  rejected: z.int(),
  lastRejection: z.object({ at: timestampField, error: z.string() }).nullable(),
});
export type MailQueue = ReadonlyView<z.infer<typeof mailQueue>>;

/** GET and PUT /admin/v1/mail. The password is never returned. `waiting` and `lastError` cover all `queues`. */
export const mailResponse = z.object({
  settings: z.object({ ...shape, hasPassword: z.boolean() }).nullable(),
  ...backlog,
  queues: z.array(mailQueue),
  /** Web push to owners' browsers, which needs no mail server. */
  push: z.object({
    ...backlog,
    /** Number of messages dropped because the subscription had expired or the push service rejected them. */
    rejected: z.int(),
    lastRejection: mailQueue.shape.lastRejection,
  }),
});
export type MailResponse = ReadonlyView<z.infer<typeof mailResponse>>;

/** POST /admin/v1/mail/test: sends a test message immediately and reports the result. */
export const mailTestRequest = z.strictObject({ to: mailAddressField });
export type MailTestRequest = z.infer<typeof mailTestRequest>;
export const mailTestResponse = z.object({ sentAt: timestampField });
export type MailTestResponse = ReadonlyView<z.infer<typeof mailTestResponse>>;
