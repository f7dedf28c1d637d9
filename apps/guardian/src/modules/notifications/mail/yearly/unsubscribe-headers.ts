// The ways from a yearly mail to turning it off. No other mail offers any: nothing may turn off a warning.
import { YEARLY_MAIL_API } from '@wardkeep/protocol/internal';
import { withoutFinalSlash } from '../mail-links.js';

/** The screen on the guardian's page, since only this node can check the token. It is in the fragment, so it reaches no log. */
export const offPageOf = (publicUrl: string, token: string): string =>
  `${withoutFinalSlash(publicUrl)}/#/yearly-mail/${token}`;

/** The headers for a mail app's own "Unsubscribe" button (RFC 2369). */
export function unsubscribeHeaders(publicUrl: string, token: string): Record<string, string> {
  // In the query, which the node does not log. A mail provider would not send a fragment.
  const url = new URL(`${withoutFinalSlash(publicUrl)}${YEARLY_MAIL_API.unsubscribe.path}?token=${token}`);
  return {
    // Tells the mailbox that the reader leaves this list, and not everything from this sender (RFC 2919).
    'List-Id': `Wardkeep yearly check <yearly.${url.hostname.replaceAll(/[^\w.-]/g, '-')}>`,
    'List-Unsubscribe': `<${url.href}>`,
    // RFC 8058 allows one click only over HTTPS.
    ...(url.protocol === 'https:' ? { 'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click' } : {}),
  };
}
