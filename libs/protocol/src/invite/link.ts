/** Scannable links to the app's home. The code is in the URL fragment, which browsers do not send. */
import { encodeInvite, parseInvite } from './invite-code.js';

/** A longer link needs a QR code of over 97 modules a side, which phones read poorly from paper. */
export const LINK_CHARACTERS = 800;

/** The last parameter of a link's fragment: an invite without a token, from which the app learns where the guardians are. */
export const GUARDIANS_PARAMETER = 'guardians';

/**
 * Builds a link to a page of the app.
 *
 * @param fragment - a route such as `/backups?claim=…`, or a code, without the `#`
 * @param guardians - an invite code with the federation's id and current addresses
 */
export function appLink(home: string, fragment: string, guardians: string): string {
  return `${home}/#${fragment}${fragment.includes('?') ? '&' : '?'}${GUARDIANS_PARAMETER}=${guardians}`;
}

/** Builds the link for a code; null without a home, so that the bare code must be used. */
export function codeLink(home: string | undefined, code: string): string | null {
  return home === undefined ? null : `${home}/#${code}`;
}

/** Like {@link codeLink} for an invite code, but drops guardian URLs until the link is short enough to scan. */
export function inviteLink(home: string | undefined, code: string): string | null {
  const link = codeLink(home, code);
  if (link === null || link.length <= LINK_CHARACTERS) return link;
  const invite = parseInvite(code);
  const guardianUrls = invite.guardianUrls.slice(0, -1);
  return guardianUrls.length === 0 ? link : inviteLink(home, encodeInvite({ ...invite, guardianUrls }));
}
