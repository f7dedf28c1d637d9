// Classifies and describes the errors that nodemailer throws.
import { plainText } from '@wardkeep/protocol/internal';
import { z } from 'zod';

/** Longest description that is stored or shown, in characters. */
const MAX_LENGTH = 400;

/** An error that carries the server's reply. Network and TLS errors have none. */
const smtpReply = z.object({ command: z.string(), response: z.string() });

/**
 * Enhanced status codes that blame the recipient's mailbox: unknown (5.1.1), malformed (5.1.3), moved (5.1.6) (RFC 3463 §3.2), or in a
 * domain that accepts no mail (5.1.10, RFC 7505). 5.1.2 is left out because a relay with broken DNS reports it, and 5.2.x because a
 * full or suspended mailbox recovers.
 */
const MAILBOX_CODE = /^5\d\d[ -]5\.1\.(?:1|3|6|10)(?:\s|$)/;
/** Relays defer their checks of the sender until RCPT TO, and some report them with a mailbox code. */
const BLAMES_SENDER = /sender|\bfrom\b|auth|log ?in|relay(?! recipient)|quota|limit|policy|spam|block/i;

/** Whether the server reported that the mailbox does not exist. Any other or ambiguous failure is retried. */
export function isMailboxRejection(error: unknown): boolean {
  const reply = smtpReply.safeParse(error);
  if (!reply.success || reply.data.command !== 'RCPT TO') return false;
  const { response } = reply.data;
  const words = response.split(/\s+/).filter((word) => !word.includes('@') && !word.includes('://'));
  return MAILBOX_CODE.test(response) && !BLAMES_SENDER.test(words.join(' '));
}

/** Whether the server could not read the recipient's address, as one without SMTPUTF8 reports (RFC 6531 §3.5). */
export function isSyntaxRejection(error: unknown): boolean {
  const reply = smtpReply.safeParse(error);
  const isSyntax = reply.success && /^(?:50[01]|5\d\d[ -]5\.(?:1\.3|6\.7))\b/.test(reply.data.response);
  return isSyntax && reply.data.command === 'RCPT TO';
}

const BLOCKED_PORT =
  'hosting companies often block mail ports; use port 587 with STARTTLS, or ask yours to unblock the port';

/** The error for a host with several addresses has no message of its own. */
function messageOf(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(messageOf).join(', ');
  return error instanceof Error ? error.message : String(error);
}

function describeNetworkError(error: unknown): string {
  const message = messageOf(error);
  return /^Connection timeout|connect ETIMEDOUT/.test(message)
    ? `no connection: ${BLOCKED_PORT} (${message})`
    : message;
}

/** A failure in the server's words, as one line. `hidden` maps texts that operators must not see to placeholders. */
export function describeFailure(error: unknown, hidden: ReadonlyMap<string, string>): string {
  const reply = smtpReply.safeParse(error);
  let text = reply.success ? `${reply.data.command}: ${reply.data.response}` : describeNetworkError(error);
  for (const [secret, placeholder] of hidden) {
    if (secret !== '') text = text.replaceAll(new RegExp(secret.replaceAll(/\W/g, '\\$&'), 'gi'), placeholder);
  }
  return plainText(text.slice(0, MAX_LENGTH));
}
