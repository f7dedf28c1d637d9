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

/** Builds an invite's link, and drops guardian URLs until it is short enough to scan. Null without a home. */
export function inviteLink(home: string | undefined, code: string): string | null {
  return home === undefined ? null : shortened(code, (invite) => `${home}/#${invite}`);
}

/** Like {@link appLink} for a claim's code, and shortened as {@link inviteLink}. Null without a home. */
export function claimLink(home: string | undefined, code: string, guardians: string): string | null {
  return home === undefined ? null : shortened(guardians, (invite) => appLink(home, code, invite));
}

function shortened(code: string, linkWith: (code: string) => string): string {
  const link = linkWith(code);
  if (link.length <= LINK_CHARACTERS) return link;
  const invite = parseInvite(code);
  const guardianUrls = invite.guardianUrls.slice(0, -1);
  return guardianUrls.length === 0 ? link : shortened(encodeInvite({ ...invite, guardianUrls }), linkWith);
}
